import { DESIGN } from '../design/design-slot.ts'
import type { AnyLab } from '../lab.ts'
import type { ParamValues } from '../param.ts'

/** The key of the Code tab. */
export const CODE = 'code'

/** A tab of the centre column. */
export interface ViewTab {
  /** The value of `picture=` in links. The Overview uses the key of its system view. */
  readonly key: string
  readonly label: string
  readonly kind: 'overview' | 'diagram' | 'custom' | 'map' | 'curve' | 'design' | 'code'
}

/**
 * Lists a lab's view tabs in display order. Skips scoped and `statusOnly` diagrams.
 */
export function listViewTabs(lab: AnyLab): readonly [ViewTab, ...ViewTab[]] {
  const { views = [], designSlot, layout } = lab
  const [system, ...leading] = views.filter(({ first }) => first)
  const toTab =
    (kind: ViewTab['kind']) =>
    ({ key, tab }: { key: string; tab: string }): ViewTab => ({ key, label: tab, kind })
  const overview: ViewTab = { key: system?.key ?? 'overview', label: 'Overview', kind: 'overview' }
  const code: readonly ViewTab[] = lab.solutions || lab.project ? [{ key: CODE, label: 'Code', kind: 'code' }] : []
  const rest = [
    ...code,
    ...leading.map(toTab('custom')),
    ...lab.diagrams
      .filter(({ key, scope }) => scope === undefined && !layout.statusOnly?.includes(key))
      .map(toTab('diagram')),
    ...views.filter(({ first }) => !first).map(toTab('custom')),
    ...(layout.sweepTabs ?? []),
  ].filter(({ key }) => key !== DESIGN)
  if (!designSlot || lab.project?.isRunning) return [overview, ...rest]
  const design: ViewTab = { key: DESIGN, label: 'Your design', kind: 'design' }
  return lab.main === DESIGN ? [design, overview, ...rest] : [overview, ...rest, design]
}

/** Resolves a key from a link or from storage. A key without a tab opens the first tab. */
export function findViewTab(lab: AnyLab, key: string | undefined): ViewTab {
  const tabs = listViewTabs(lab)
  return tabs.find((tab) => tab.key === key) ?? tabs[0]
}

export function isTabInactive(lab: AnyLab, key: string, params: ParamValues | undefined): boolean {
  return params !== undefined && lab.layout.inactive?.[key]?.when(params as never) === true
}

/** Returns the key of the diagram that a tab shows. The Overview shows the user's design while one runs. */
export function findTabDiagram(lab: AnyLab, tab: ViewTab, params: ParamValues | undefined): string | undefined {
  if (tab.kind !== 'overview') return tab.kind === 'diagram' || tab.kind === 'design' ? tab.key : undefined
  return lab.main === DESIGN ? DESIGN : params && lab.layout.overviewDiagram(params as never)
}

/** Returns the keys of the main settings for these parameter values. */
export const listMainSettings = ({ layout: { mainSettings } }: AnyLab, values: ParamValues): readonly string[] =>
  typeof mainSettings === 'function' ? mainSettings(values as never) : mainSettings
