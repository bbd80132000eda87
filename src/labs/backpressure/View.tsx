import type { LabViewProps } from '../../view/lab-view.ts'
import type { QueueViewData } from './view/data.ts'
import { Figures } from './view/Figures.tsx'
import { QueueSystem } from './view/QueueSystem.tsx'

/** Draws the pipeline. The Buffers view adds the figures of each producer, the queue and the consumers. */
export default function View(props: LabViewProps) {
  if (props.view === 'queue' || props.compact) return <QueueSystem {...props} />
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: a scrollable region must be reachable by keyboard
    <section className="queue-pipeline" tabIndex={0} aria-label="Item pipeline">
      <QueueSystem {...props} />
      <Figures view={props.data as QueueViewData} />
    </section>
  )
}
