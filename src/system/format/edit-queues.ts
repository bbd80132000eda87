import { type Document, isSeq, type YAMLMap } from 'yaml'
import { formatKey, type OperationAddress, toYamlPath } from './address.ts'
import {
  deletePair,
  deletePosition,
  edit,
  find,
  itemsOf,
  listOwners,
  mapAt,
  moveChanges,
  pairsOf,
  removeItems,
  removeStaleChanges,
  renamePosition,
  replaceName,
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

/** Removes a service's backlog autoscaler if the service no longer consumes any queue. */
function removeIdleAutoscaler({ contents }: Document, consumer: string): void {
  const service = find(contents, ['services', consumer])
  const consumes = pairsOf(find(contents, ['queues'])).some(
    ({ value }) => textOf(find(value, ['consumer'])) === consumer,
  )
  if (consumes || textOf(find(service, ['autoscaler', 'metric'])) !== 'backlog') return
  deletePair(service, 'autoscaler')
  if (textOf(find(service, ['replicas'])) === '0') deletePair(service, 'replicas')
}

/** Gives a queue another consumer. */
export function setConsumer(text: string, queue: string, { operation, service }: OperationAddress): string {
  return edit(text, (document) => {
    const settings = mapAt(document, ['queues', queue])
    const consumer = find(settings, ['consumer'])
    const previous = textOf(consumer) ?? ''
    replaceName([consumer], previous, service)
    if (operation === undefined) deletePair(settings, 'operation')
    else setPair(document, settings, 'operation', document.createNode(operation))
    removeIdleAutoscaler(document, previous)
  })
}

/** Renames a queue, and its bursts, scheduled changes and entries in `publishes`. */
export function renameQueue(text: string, from: string, to: string): string {
  return edit(text, (document) => {
    moveChanges(document, ({ address, rest }, key) =>
      address.kind === 'queue' && address.queue === from ? formatKey({ ...address, queue: to }, rest) : key,
    )
    const references = [
      ...pairsOf(find(document.contents, ['queues'])).map(({ key }) => key),
      ...listOwners(document).flatMap(({ owner }) => itemsOf(find(owner, ['publishes']))),
      ...itemsOf(find(document.contents, ['faults'])).map((fault) => find(fault, ['queue'])),
    ]
    replaceName(references, from, to)
    renamePosition(document, from, to)
  })
}

/** Removes a queue with its bursts and its entries in `publishes`. */
export function deleteQueue(document: Document, queue: string): void {
  const { contents } = document
  const queues = find(contents, ['queues'])
  const consumer = textOf(find(queues, [queue, 'consumer'])) ?? ''
  deletePair(queues, queue)
  deletePosition(document, queue)
  if (pairsOf(queues).length === 0) deletePair(contents, 'queues')
  for (const { owner } of listOwners(document))
    if (publishesOf(owner).includes(queue))
      setPublishes(
        document,
        owner,
        publishesOf(owner).filter((name) => name !== queue),
      )
  removeItems(document, 'faults', (fault) => textOf(find(fault, ['queue'])) === queue)
  removeIdleAutoscaler(document, consumer)
  removeStaleChanges(document)
}

export const removeQueue = (text: string, queue: string): string =>
  edit(text, (document) => deleteQueue(document, queue))
