import { formatEventTime } from '../../../src/base/units.ts'
import { formatFigure } from '../../../src/contract/display/differences.ts'
import { describeChange } from '../../../src/contract/display/text.ts'
import type { AnyLab } from '../../../src/contract/lab.ts'
import { isHarm, listFigures, OCCURRENCES } from '../../../src/explain/effect.ts'
import { playParams } from '../play-session.ts'
import { ask, measure } from './oracle.ts'
import type { Visit } from './pairs.ts'

/** Gives Why's answer after a pair of actions, beside the totals of replays without either and without both. */
export function describeVisit(lab: AnyLab, visit: Visit): string {
  const { caption, link, why } = ask(lab, visit)
  const { scenario, time } = visit
  const { acts, params, seed } = scenario
  const totals = [acts, acts.slice(1), acts.slice(0, -1), []].map(
    (kept) => measure(lab, { ...visit, scenario: { ...scenario, acts: kept } }, caption, seed, {}).total,
  )
  const figures = listFigures(lab)
    .filter(([key]) => totals.some((total) => total[key]))
    .map(([key, figure]) => {
      const values = totals.map((total) => formatFigure(figure, total[key] || 0))
      return `${figure.label}${isHarm(figure) ? ' (harm)' : ''}: ${values.join(' / ')}`
    })
  const events = why.part ? [`Event ${why.part}: ${totals.map((total) => total[OCCURRENCES]).join(' / ')}`] : []
  return [
    decodeURIComponent(link),
    `Actions: ${acts.map((act) => describeChange(lab, act, playParams(lab, params))).join('; ')}`,
    `Caption at ${formatEventTime(time)} (${caption.tone}): ${caption.text}`,
    `Why: ${why.account?.join(' ')}`,
    'Replays (as played / without the first action / without the second / without both):',
    ...[...figures, ...events].map((line) => `  ${line}`),
    'What happened:',
    ...(why.moments ?? []).map(({ position, text }) => `  ${formatEventTime(position.time)} ${text}`),
  ].join('\n  ')
}
