import type { ComponentType } from 'react'
import type { LabViewProps } from '../../view/lab-view.ts'
import { Dashboard } from './view/Dashboard.tsx'
import { HealthSystem } from './view/HealthSystem.tsx'
import './view/view.css'

const components: Readonly<Record<string, ComponentType<LabViewProps>>> = {
  system: HealthSystem,
  dashboard: Dashboard,
}

/** Renders the selected custom (non-Mermaid) view. */
export default function View(props: LabViewProps) {
  const Component = components[props.view]
  return Component ? <Component {...props} /> : null
}
