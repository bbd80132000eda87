import type { Machine } from '../../machine/machine.ts'
import { DESIGN } from '../design/design-slot.ts'
import type { AnyLab, Highlight } from '../lab.ts'
import { getParam, type ParamValue, type ParamValues } from '../param.ts'
import { getDiagram } from './diagram.ts'

/** The key of the Code tab. */
export const CODE = 'code'

/** A tab of the centre column. */
export interface ViewTab {
  /** The value of `picture=` in links. The Overview uses the key of its system view. */
  readonly key: string
  readonly label: string
  readonly kind: 'overview' | 'diagram' | 'custom' | 'map' | 'curve' | 'design' | 'code'
}

/** A view embeds the diagram that has its key. */
export const embedsDiagram = ({ diagrams, views = [] }: AnyLab, key: string): boolean =>
  [diagrams, views].every((list) => list.some((each) => each.key === key))

type Highlights = Readonly<Record<string, Highlight>>

/** Returns the diagram that an incident has brought into the Overview. */
export const findIncidentDiagram = (highlights: Highlights = {}): string | undefined =>
  Object.keys(highlights).find((key) => highlights[key]!.takesOverview)

/**
 * Lists a lab's views in display order. Skips scoped and `statusOnly` diagrams, and those that a view embeds.
 */
export function listViewTabs(lab: AnyLab): readonly [ViewTab, ...ViewTab[]] {
  const { views = [], designSlot, layout } = lab
  const [system, ...leading] = views.filter(({ first }) => first)
  const toTab =
    (kind: ViewTab['kind']) =>
    ({ key, tab }: { key: string; tab: string }): ViewTab => ({ key, label: tab, kind })
  const overview: ViewTab = { key: system?.key ?? 'overview', label: 'Overview', kind: 'overview' }
  const code: readonly ViewTab[] = lab.solutions || lab.project ? [{ key: CODE, label: 'Code', kind: 'code' }] : []
  const declared = [
    ...code,
    ...leading.map(toTab('custom')),
    ...lab.diagrams
      .filter(({ key, scope }) => scope === undefined && !layout.statusOnly?.includes(key))
      .filter(({ key }) => !embedsDiagram(lab, key))
      .map(toTab('diagram')),
    ...views.filter(({ first }) => !first).map(toTab('custom')),
    ...(layout.sweepTabs ?? []),
  ].filter(({ key }) => key !== DESIGN)
  const exercise = (layout.exercise ?? []).flatMap((key) => declared.filter((tab) => tab.key === key))
  const rest = [...new Set([...exercise, ...declared])]
  if (!designSlot || lab.project?.isRunning) return [overview, ...rest]
  const design: ViewTab = { key: DESIGN, label: 'Your design', kind: 'design' }
  return lab.main === DESIGN ? [design, overview, ...rest] : [overview, ...rest, design]
}

/** Resolves a key from a link or from storage. A key without a tab opens the first tab. */
export function findViewTab(lab: AnyLab, key: string | undefined): ViewTab {
  const tabs = listViewTabs(lab)
  return tabs.find((tab) => tab.key === key) ?? tabs[0]
}

/** The Overview is not the first tab while a user's diagram runs. */
export const findOverviewTab = (lab: AnyLab): ViewTab => listViewTabs(lab).find(({ kind }) => kind === 'overview')!

export function isTabInactive(lab: AnyLab, key: string, params: ParamValues | undefined): boolean {
  return params !== undefined && lab.layout.inactive?.[key]?.when(params) === true
}

/** Whether a view has a tab of its own in Play, instead of an entry in the menu. */
export const hasOwnTab = (lab: AnyLab, { key, kind }: ViewTab): boolean =>
  kind === 'overview' || key === listViewTabs(lab)[0].key || lab.layout.exercise?.includes(key) === true

/** Returns the settings that must change before a view has something to show. */
export function listActivatingSettings(lab: AnyLab, key: string, params: ParamValues): readonly [string, ParamValue][] {
  const rule = lab.layout.inactive?.[key]
  if (!rule?.when(params)) return []
  const isNeeded = ([name, value]: [string, ParamValue]): boolean =>
    params[name] !== value && getParam(lab, name).shownWhen?.(params) !== false
  return Object.entries(rule.set as ParamValues).filter(isNeeded)
}

/** Whether the Overview shows all of a view's diagram, either now or after one choice among the main settings. */
export function repeatsOverview(lab: AnyLab, { key, kind }: ViewTab, params: ParamValues): boolean {
  if (kind !== 'diagram' || lab.main === DESIGN || lab.layout.exercise?.includes(key)) return false
  const drawable = getDiagram(lab, key)
  if (drawable.kind === 'machine' && Object.values((drawable as Machine).states).some(({ inner }) => inner))
    return false
  const changes = listActivatingSettings(lab, key, params)
  if (changes.some(([name]) => !listMainSettings(lab, params).includes(name))) return false
  return lab.layout.overviewDiagram({ ...params, ...Object.fromEntries(changes) }) === key
}

/** Returns the key of the diagram that a tab shows. The Overview shows the user's design while one runs. */
export function findTabDiagram(
  lab: AnyLab,
  tab: ViewTab,
  params: ParamValues | undefined,
  highlights?: Highlights,
): string | undefined {
  if (tab.kind !== 'overview')
    return tab.kind === 'diagram' || tab.kind === 'design' || embedsDiagram(lab, tab.key) ? tab.key : undefined
  return lab.main === DESIGN
    ? DESIGN
    : (findIncidentDiagram(highlights) ?? (params && lab.layout.overviewDiagram(params)))
}

/** Returns the keys of the main settings for these parameter values. */
export const listMainSettings = ({ layout: { mainSettings } }: AnyLab, values: ParamValues): readonly string[] =>
  typeof mainSettings === 'function' ? mainSettings(values) : mainSettings
