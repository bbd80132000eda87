import { type Document, isSeq, type YAMLMap } from 'yaml'
import { type OperationAddress, toYamlPath } from './address.ts'
import {
  deletePair,
  edit,
  find,
  itemsOf,
  keyOf,
  listOwners,
  mapAt,
  pairsOf,
  removeItems,
  setPair,
  textOf,
} from './edit.ts'

function setPublishes(document: Document, owner: unknown, names: readonly (string | undefined)[]): void {
  const list = find(owner, ['publishes'])
  const { comment = null } = isSeq(list) ? list : {}
  if (names.length === 0) deletePair(owner, 'publishes')
  else
    setPair(
      document,
      owner as YAMLMap,
      'publishes',
      Object.assign(document.createNode(names, { flow: true }), { comment }),
    )
}

const publishesOf = (owner: unknown): readonly (string | undefined)[] => itemsOf(find(owner, ['publishes'])).map(textOf)

/** Makes a service or operation publish to a queue, or stop doing so. */
export function setProducer(
  text: string,
  { operation, service }: OperationAddress,
  queue: string,
  publishes: boolean,
): string {
  return edit(text, (document) => {
    const owner = mapAt(
      document,
      toYamlPath(operation === undefined ? { kind: 'service', service } : { kind: 'operation', service, operation }),
    )
    setPublishes(document, owner, [
      ...publishesOf(owner).filter((name) => name !== queue),
      ...(publishes ? [queue] : []),
    ])
  })
}

/** Removes a queue with its bursts and its entries in `publishes`. An autoscaler goes with the last backlog that it follows. */
export function deleteQueue(document: Document, queue: string): void {
  const { contents } = document
  const queues = find(contents, ['queues'])
  const consumer = textOf(find(queues, [queue, 'consumer'])) ?? ''
  deletePair(queues, queue)
  if (pairsOf(queues).length === 0) deletePair(contents, 'queues')
  for (const { owner } of listOwners(document))
    if (publishesOf(owner).includes(queue))
      setPublishes(
        document,
        owner,
        publishesOf(owner).filter((name) => name !== queue),
      )
  removeItems(document, 'faults', (fault) => textOf(find(fault, ['queue'])) === queue)
  const service = find(contents, ['services', consumer])
  const consumesOther = pairsOf(queues).some((pair) => textOf(find(queues, [keyOf(pair), 'consumer'])) === consumer)
  if (consumesOther || textOf(find(service, ['autoscaler', 'metric'])) !== 'backlog') return
  deletePair(service, 'autoscaler')
  if (textOf(find(service, ['replicas'])) === '0') deletePair(service, 'replicas')
}

export const removeQueue = (text: string, queue: string): string =>
  edit(text, (document) => deleteQueue(document, queue))
