import ELK, { type ElkNode } from 'elkjs/lib/elk-api.js'
import workerUrl from 'elkjs/lib/elk-worker.min.js?url'
import { startLibraryWorker } from '../../../../worker/client.ts'

type Engine = (graph: ElkNode) => Promise<ElkNode>

let engine: Engine | undefined

function startEngine(): Engine {
  const worker = startLibraryWorker(workerUrl)
  const elk = new ELK({ workerFactory: () => worker, algorithms: ['layered'] })
  const failure = new Promise<never>((_, reject) => {
    worker.addEventListener('error', () => {
      engine = undefined
      worker.terminate()
      reject(new Error('The layout engine could not be loaded. Check your connection and try again.'))
    })
  })
  return (graph) => Promise.race([elk.layout(graph), failure])
}

/** Runs the Eclipse Layout Kernel in a worker, so that a layout never delays playback. It starts on first use. */
export function runElk(graph: ElkNode): Promise<ElkNode> {
  engine ??= startEngine()
  return engine(graph)
}
