import type { LabViewProps } from '../../view/lab-view.ts'
import { ServiceChain } from './view/ServiceChain.tsx'
import './view/view.css'

/** Renders the chain of services. */
export default function View(props: LabViewProps) {
  return <ServiceChain {...props} />
}
