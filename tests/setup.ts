import fc from 'fast-check'
import { readTestSeed } from '../src/tooling/test-seed.mjs'

fc.configureGlobal({ seed: readTestSeed() })

// Node.js 25 and later have their own Web Storage globals, which Vitest does not replace with the document's.
if ('happyDOM' in globalThis) {
  const { Storage } = await import('happy-dom')
  const globals = { Storage, localStorage: new Storage(), sessionStorage: new Storage() }
  for (const [name, value] of Object.entries(globals))
    Object.defineProperty(globalThis, name, { value, configurable: true, writable: true })
}
