import type { LabViewProps } from '../../view/lab-view.ts'
import type { ChainViewData } from './view/chain.ts'
import type { TraceViewData, WorkerTimelineData } from './view/data.ts'
import { RequestTrace } from './view/RequestTrace.tsx'
import { ServiceChain } from './view/ServiceChain.tsx'
import { WorkerTimeline } from './view/WorkerTimeline.tsx'
import './view/view.css'

/** Renders the chain of services, the request waterfall or the worker timeline. */
export default function View(props: LabViewProps) {
  if (props.view === 'work') return <WorkerTimeline work={props.data as WorkerTimelineData} />
  if (props.view === 'trace') return <RequestTrace {...props} traced={props.data as TraceViewData} />
  return <ServiceChain {...props} chain={props.data as ChainViewData} />
}
