import { AT_ONCE, type Conventions, type InformalArrow } from '../../../design/conventions.ts'
import { amount, condition, DOWN, decisions, pause, UP } from './flow-conventions.ts'
import { backlogGuard, loadGuard } from './load-guard.ts'

function transition({ from, isLoop, to, words }: InformalArrow): readonly string[] | undefined {
  const { count, duration, isManual, isTimer, outcome, text } = words
  if (isLoop || isManual) return []
  if (from === 'ScalingUp' || from === 'ScalingDown') {
    if (outcome === 'failure') return []
    return duration ? [`after ${duration}`] : ['ready']
  }
  const rises = to === 'ScalingUp' ? true : to === 'ScalingDown' ? false : undefined
  const guard = backlogGuard(words) ?? loadGuard(words, rises)
  if (rises !== undefined) {
    const step = /\b(?:add|remove) \d/.test(text) ? count : undefined
    const action = rises ? `add ${step ?? 'addStep'}` : `remove ${step ?? 'removeStep'}`
    return guard === undefined ? undefined : [`evaluation [${guard}] / ${action}`]
  }
  if (guard !== undefined) return [`evaluation [${guard}]`]
  if (to === 'Evaluating') return ['evaluation']
  if (from === 'Evaluating') return [AT_ONCE]
  return duration || isTimer || from === 'Cooldown' ? [`after ${duration ?? 'cooldownUp'}`] : undefined
}

/** In a task, an arrow waits for the instances or for a cooldown only if its label says so. */
function taskTransition(arrow: InformalArrow): readonly string[] | undefined {
  const { isTimer, outcome, text } = arrow.words
  const rules = transition(arrow)
  if (rules?.[0] !== 'ready' && rules?.[0] !== 'after cooldownUp') return rules
  if (/immediate|at once|right away|instantly|always/.test(text)) return [AT_ONCE]
  const hasEnded =
    /ready|done|complet|finish|\b(?:add|remov|start|launch|scal|terminat|provision|end)ed|running|\bover\b/.test(text)
  return hasEnded || isTimer || outcome ? rules : undefined
}

/** Rules for interpreting the informal labels that are common in autoscaler diagrams. */
export const conventions: Conventions = {
  states: {
    Cooldown: { names: /cool|stabiliz/ },
    ScalingUp: { names: UP, rule: 'entry / add addStep' },
    ScalingDown: { names: DOWN, rule: 'entry / remove removeStep' },
    Evaluating: { names: /^(?:evaluat|check|analy[sz])/ },
  },
  transition,
  // A task asks for the cooldown, so a step that only names one does not supply it.
  inTask: { transition: taskTransition, pause: () => undefined },
  condition,
  prose: /cpu ?\/ ?mem|memory ?\/ ?cpu/,
  load: {
    readings: ['CPU', 'memory', 'requests', 'queued requests', 'expected latency'],
    decisions: ['remove', 'hold', 'add'],
  },
  unsupported: /vertical|resiz\w+|read replicas?/,
  decisions,
  amount,
  pause,
}
