import { readFile } from 'node:fs/promises'
import { register } from 'node:module'
import { fileURLToPath } from 'node:url'
import { isMainThread } from 'node:worker_threads'
import { markdownModule } from './markdown.mjs'
import { quickJsModule } from './quickjs.mjs'

// Preloaded with `--import`, so that Node handles `*.md` and QuickJS imports in the same way as the bundler.
if (isMainThread) register(import.meta.url)

/** @type {import('node:module').LoadHook} */
export async function load(url, context, nextLoad) {
  const { protocol, pathname } = new URL(url)
  if (protocol === 'file:' && pathname.endsWith('.wasm'))
    return { format: 'module', source: quickJsModule(fileURLToPath(url)), shortCircuit: true }
  if (protocol !== 'file:' || !pathname.endsWith('.md')) return nextLoad(url, context)
  return { format: 'module', source: markdownModule(await readFile(new URL(url), 'utf8')), shortCircuit: true }
}
