import type { ReactNode } from 'react'
import type { AnyLab } from '../../../../contract/lab.ts'
import { useSystemText } from './system-text.ts'

interface SystemExportProps {
  readonly lab: AnyLab
  readonly children: (text: string) => ReactNode
}

/** Supplies the system's YAML, with the current values of its settings. */
export default function SystemExport({ children, lab }: SystemExportProps) {
  return children(useSystemText(lab))
}
