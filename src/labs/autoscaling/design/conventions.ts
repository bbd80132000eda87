import { AT_ONCE, type Conventions, type FlowCondition, type InformalArrow } from '../../../design/conventions.ts'
import type { Words } from '../../../design/words.ts'

/** Returns the comparison of CPU or memory that a label describes. `rises` is the direction if the label has none. */
function loadGuard({ comparison, isThreshold, percent, text }: Words, rises?: boolean): string | undefined {
  if (/queue|\blag\b|latency|\brps\b|replica|instance|cool/.test(text)) return undefined
  const isLow = /\blow|under ?utili|idle|decreas|drop|scale (?:down|in)/.test(text)
  const isHigh = /\bhigh|exceed|above|overload|increas|spike|scale (?:up|out)/.test(text)
  const goesUp = comparison
    ? comparison[0] === '>'
    : isLow || isHigh
      ? !isLow
      : isThreshold || percent || text === ''
        ? rises
        : undefined
  if (goesUp === undefined) return undefined
  const isDenied = !comparison && /\b(?:not|no longer) (?:too )?(?:high|low|idle|overload|under)/.test(text)
  const sign = isDenied ? (goesUp ? '<=' : '>=') : goesUp ? '>' : '<'
  const metric = /\bmem/.test(text) && !/cpu/.test(text) ? 'memory' : 'CPU'
  return `${metric} ${comparison ?? sign} ${percent ?? (goesUp ? 'upper' : 'lower')}`
}

function transition({ from, isLoop, to, words }: InformalArrow): readonly string[] | undefined {
  const { count, duration, isManual, isTimer, outcome, text } = words
  if (isLoop || isManual) return []
  if (from === 'ScalingUp' || from === 'ScalingDown') {
    if (outcome === 'failure') return []
    return duration ? [`after ${duration}`] : ['ready']
  }
  const rises = to === 'ScalingUp' ? true : to === 'ScalingDown' ? false : undefined
  const guard = loadGuard(words, rises)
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

/** Interprets “In cooldown?”. Its duration is in the question or in a step such as “Start cooldown, 3 minutes”. */
function testCooldown(question: Words, steps: readonly Words[]): FlowCondition {
  const { duration = 'cooldownUp' } =
    [question, ...steps].find(({ text, duration }) => duration && /cool/.test(text)) ?? {}
  const passes = 'now >= cooldownEnd'
  return {
    guard: /\b(?:elapsed|expired|over|passed|ended|finished|done|completed?|not|no|outside)\b/.test(question.text)
      ? passes
      : 'now < cooldownEnd',
    // A decision must not see the cooldown that it starts, so that takes effect at the next evaluation.
    before: 'cooldownEnd = nextCooldownEnd',
    cooldown: { passes, starts: `nextCooldownEnd = now + ${duration}` },
  }
}

const UP = /scal(?:e|ing) ?(?:up|out)\b/
const DOWN = /scal(?:e|ing) ?(?:down|in)\b/

/** Rules for interpreting the informal labels that are common in autoscaler diagrams. */
export const conventions: Conventions = {
  states: {
    Cooldown: { names: /cool|stabiliz/ },
    ScalingUp: { names: UP, rule: 'entry / add addStep' },
    ScalingDown: { names: DOWN, rule: 'entry / remove removeStep' },
    Evaluating: { names: /^(?:evaluat|check|analy[sz])/ },
  },
  transition,
  inTask: { transition: taskTransition },
  condition(words, _, steps) {
    if (/cool/.test(words.text) && !words.comparison && !/cpu|mem|\bnow\b/.test(words.text))
      return testCooldown(words, steps)
    const guard = loadGuard(words)
    return guard === undefined ? undefined : { guard }
  },
  decisions: {
    'add addStep': new RegExp(`${UP.source}|^(?:add|launch|increase) `),
    'remove removeStep': new RegExp(`${DOWN.source}|^(?:remove|terminate|decrease) `),
    hold: /maintain|no (?:change|action|scaling)|do nothing|\bkeep|\bhold|\bskip/,
  },
}
