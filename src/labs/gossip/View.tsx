import type { ComponentType } from 'react'
import type { LabViewProps } from '../../view/lab-view.ts'
import { Merge } from './view/Merge.tsx'
import { PropagationView } from './view/PropagationView.tsx'
import { Rounds } from './view/Rounds.tsx'
import './view/view.css'

const components: Readonly<Record<string, ComponentType<LabViewProps>>> = {
  propagation: PropagationView,
  spread: Rounds,
  merge: Merge,
}

/** Renders the selected custom (non-Mermaid) view. */
export default function View(props: LabViewProps) {
  const Component = components[props.view]
  return Component ? <Component {...props} /> : null
}
