import { AT_ONCE, type Conventions, type InformalArrow, type StateGraph } from '../../../design/conventions.ts'

const SILENCE =
  /\bno (?:\w+ )?(?:ack|response|reply|heartbeat|answer)|silen|time(?:s|d)? ?out|unresponsive|\bnot\b|suspect|suspicion/

const ACCUSER_WORDS = /confirm|accus|suspic|suspect|report|vot|agree|witness|quorum|node|peer|member|other|observer/

function transition({ from, isLoop, to, words }: InformalArrow): readonly string[] | undefined {
  const { count, duration, isTimer, outcome, text } = words
  if (isLoop || to === 'Removed' || words.isManual) return []
  if (from === 'Joining' && (to === 'Joining' || to === 'Alive')) return [AT_ONCE]
  if (to === 'Alive') {
    const isAlive = /refut|incarnation|\back|alive|join|heartbeat|respon|recover|restart|return|back|receiv|^$/.test(
      text,
    )
    return outcome !== 'failure' && (isAlive || outcome) ? ['alive anew'] : undefined
  }
  // A test of the time since the last message is a timeout, whatever event it then reports.
  const testsAge = words.comparison !== undefined && /\b(?:now|last|age)\b/.test(text) && !count
  if (from === 'Suspect' && to === 'Dead' && testsAge) return [`after ${duration ?? 'suspicion timeout'}`]
  if (to === 'Dead' && /leav|left|depart|shut ?down/.test(text)) return ['declared dead']
  if (from === 'Suspect' && to === 'Dead') {
    // A number beside a timeout is a factor or a number of rounds, and not one of accusers.
    if (count && isTimer && outcome !== 'failure') return undefined
    if (count && outcome === 'failure') return [`silent [silences >= ${count}]`]
    if (count) return ACCUSER_WORDS.test(text) ? [`[accusers >= ${count}]`] : undefined
    if (duration || isTimer || /^$|\bno |\bnot /.test(text)) return [`after ${duration ?? 'suspicion timeout'}`]
  }
  // In “silent for deadAfter”, the word names a timeout, and no message.
  if (to === 'Dead' && /\bdead (?:after|time|thresh)/.test(text)) return undefined
  if (to === 'Dead' && /confirm|declar|dead/.test(text)) return ['declared dead']
  if (to === undefined) return duration ? [`after ${duration}`] : undefined
  if (outcome !== 'failure' && !SILENCE.test(text) && text !== '') return undefined
  // Several failures are not one, and the lab has no setting for their number.
  if (words.isConsecutive && !count) return undefined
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
    // The lab's nodes are members from the start, so this state takes no time.
    Joining: { names: /^(?:joining|unknown|new|discovered|initial\w*|bootstrap\w*)$/ },
    Alive: { names: /\balive\b|^(?:healthy|up|active|online|live)$/ },
  },
  transition,
  // A detector learns that a probe has failed, but not how long ago the member last responded.
  approximate: (arrow) => (arrow.to === 'Suspect' ? transition(arrow) : undefined),
  implied: ({ from, to }) => (from !== undefined && (to === 'Alive' || to === 'Joining') ? 'alive anew' : undefined),
  unreliable: {
    event: 'silent',
    reason: 'this node probes each member rarely, and stops once another node declares it dead',
    substitutes: { Suspect: 'accused', Dead: 'declared dead' },
  },
  lifecycle,
  graphs: [lifecycle],
}
