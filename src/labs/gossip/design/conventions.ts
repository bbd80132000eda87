import type { Conventions, InformalArrow, StateGraph } from '../../../design/conventions.ts'

const SILENCE =
  /\bno (?:\w+ )?(?:ack|response|reply|heartbeat|answer)|silen|time(?:s|d)? ?out|unresponsive|\bnot\b|suspect|suspicion/

function transition({ from, isLoop, to, words }: InformalArrow): readonly string[] | undefined {
  const { count, duration, isTimer, outcome, text } = words
  if (isLoop || to === 'Removed') return []
  if (to === 'Alive') {
    const isAlive = /refut|incarnation|\back|alive|join|heartbeat|respon|recover|restart|back|receiv|^$/.test(text)
    return outcome !== 'failure' && (isAlive || outcome) ? ['alive anew'] : undefined
  }
  if (to === 'Dead' && /leav|left|depart|shut ?down/.test(text)) return ['declared dead']
  if (from === 'Suspect' && to === 'Dead') {
    if (count) return outcome === 'failure' ? [`silent [silences >= ${count}]`] : [`[accusers >= ${count}]`]
    if (duration || isTimer || /^$|\bno |\bnot /.test(text)) return [`after ${duration ?? 'suspicion timeout'}`]
  }
  if (to === 'Dead' && /confirm|declar|dead/.test(text)) return ['declared dead']
  if (to === undefined) return duration ? [`after ${duration}`] : undefined
  if (outcome !== 'failure' && !SILENCE.test(text) && text !== '') return undefined
  // Each node probes few peers, so most failed probes are another node's and arrive as an accusation.
  return count ? [`silent [silences >= ${count}]`] : ['silent', 'accused']
}

const lifecycle: StateGraph = [
  ['Alive', 'Suspect'],
  ['Suspect', 'Alive'],
  ['Suspect', 'Dead'],
]

/** How people draw failure detectors. */
export const conventions: Conventions = {
  states: {
    Suspect: { names: /suspect|suspicious|^pfail$/, rule: 'asked / suspect' },
    Dead: { names: /\bdead\b|^(?:failed|fail|faulty|down|confirm\w*|left|unreachable|offline)$/, rule: 'asked / dead' },
    Removed: { names: /^(?:removed|evicted|reaped|pruned|tombstoned?)$/, rule: 'asked / dead' },
    Alive: { names: /\balive\b|^(?:healthy|up|active|online|live)$/ },
  },
  transition,
  lifecycle,
  graphs: [lifecycle],
}
