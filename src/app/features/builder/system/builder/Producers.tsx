import { setProducer } from '../../../../../system/format/edit-queues.ts'
import { operationsOf, titleOf } from '../../../../../system/format/operations.ts'
import type { SystemSpec } from '../../../../../system/format/types.ts'
import { editSystem } from '../run-system.ts'

/** Chooses the services and operations that publish to a queue. */
export function Producers({ spec, queue }: { readonly spec: SystemSpec; readonly queue: string }) {
  const { consumer, operation } = spec.queues!.find(({ name }) => name === queue)!
  const candidates = spec.services
    .flatMap(operationsOf)
    .filter(({ name, service }) => service.name !== consumer || name !== operation)
  if (candidates.length === 0) return null
  return (
    <section className="control-group" aria-label="Producers">
      <h3>Producers</h3>
      <div className="builder-tools">
        {candidates.map((producer) => {
          const publishes = producer.publishes?.includes(queue) ?? false
          const address = { service: producer.service.name, operation: producer.name }
          const toggle = (): void =>
            editSystem(`changing the producers of ${queue}`, (text) => setProducer(text, address, queue, !publishes))
          return (
            <button key={producer.key} type="button" className="button small" aria-pressed={publishes} onClick={toggle}>
              {titleOf(producer)}
            </button>
          )
        })}
      </div>
    </section>
  )
}
