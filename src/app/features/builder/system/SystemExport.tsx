import type { ReactNode } from 'react'
import { labOf } from '../../../../contract/derive.ts'
import type { AnyLab } from '../../../../contract/lab.ts'
import { useEditedOverrides } from '../../../state/run/compare.ts'
import { useSession } from '../../../state/session/session.ts'
import { useSystemText, withChanges } from './system-text.ts'

interface SystemExportProps {
  readonly lab: AnyLab
  readonly children: (text: string) => ReactNode
}

/** Supplies the YAML of the run that the controls edit, with the current values of its settings. */
export default function SystemExport({ children, lab }: SystemExportProps) {
  const text = useSystemText(lab)
  const params = useSession((state) => state.frame?.params)
  const overrides = useEditedOverrides()
  return children(overrides ? withChanges(labOf(lab, overrides), { ...params, ...overrides }) : text)
}
