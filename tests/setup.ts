import fc from 'fast-check'

/** Property tests use a fixed seed. Set `SEED=n` to use another. */
fc.configureGlobal({ seed: Number(process.env['SEED'] ?? 20_251_125) })

// Node.js 25 and later have their own Web Storage globals, which Vitest does not replace with the document's.
if ('happyDOM' in globalThis) {
  const { Storage } = await import('happy-dom')
  const globals = { Storage, localStorage: new Storage(), sessionStorage: new Storage() }
  for (const [name, value] of Object.entries(globals))
    Object.defineProperty(globalThis, name, { value, configurable: true, writable: true })
}
