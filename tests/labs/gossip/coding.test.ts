import { expect, test } from 'vitest'
import { run as runLab } from '../../../src/api/index.ts'
import { selectCaption } from '../../../src/contract/caption.ts'
import { labOf } from '../../../src/contract/derive.ts'
import { codeScenario } from '../../../src/course/model/task-run.ts'
import { startRun } from '../../../src/experiment/condition.ts'
import { createRunState } from '../../../src/experiment/run-state.ts'
import { codingTask } from '../../../src/labs/gossip/course/coding.ts'
import { gossip } from '../../../src/labs/gossip/lab.ts'
import { presetScenario, withDesign } from '../../../src/scenario/scenario.ts'
import { readLink } from '../../../src/scenario/sharing/codec.ts'
import { answers } from '../../tasks/code/answers/gossip.ts'
import { describeCodingTask } from '../../tasks/coding-contract.ts'

const { alternative } = answers

await describeCodingTask(gossip, {
  answers,
  changesSettings: true,
  bugs: {
    'one failed probe is fatal': { replace: ["= 'suspect'", "= 'dead'"], rule: 'suspect' },
    'all members share a status': {
      replace: ['return this.states[member]', 'return Object.values(this.states)[0]'],
      rule: 'suspect',
      says: /no report about this member/,
    },
    'a suspicion never expires': {
      replace: ['this.config.suspicionTimeout', 'Infinity'],
      rule: 'timeout',
      says: /1.5 s/,
    },
    'the timeout is a constant': { replace: ['this.config.suspicionTimeout', '5000'], rule: 'timeout' },
    'each report restarts the timeout': { replace: ["!== 'alive') return", "=== 'dead') return"], rule: 'repeat' },
    'a report after the timeout starts a new suspicion': {
      replace: [
        "!== 'alive') return",
        "!== 'alive' && now - this.since[member] < this.config.suspicionTimeout) return",
      ],
      rule: 'expired',
      says: /returned "suspect"\. Expected "dead"/,
    },
    'refutations are ignored': { replace: ['alive(member) {', 'alive(member) { return;'], rule: 'refute' },
    'a refutation leaves the timer running': { replace: ['delete this.since[member]', ''], rule: 'refute' },
    'a second suspicion counts from the first': {
      replace: ['this.since[member] = now', 'this.since[member] = this[member] ??= now'],
      rule: 'again',
    },
    'a verdict on a suspect is ignored': {
      replace: [
        "{ this.states[member] = 'dead' }",
        "{ if (this.states[member] !== 'suspect') this.states[member] = 'dead' }",
      ],
      rule: 'dead',
      says: /returned "suspect"\. Expected "dead"/,
    },
    'other nodes’ verdicts are ignored': { replace: ["{ this.states[member] = 'dead' }", '{}'], rule: 'dead' },
    'death is final': {
      replace: ['alive(member) {', "alive(member) { if (this.states[member] === 'dead') return;"],
      rule: 'rejoin',
    },
  },
})

function runPastCrash(answer: typeof codingTask.starter) {
  const run = startRun(gossip, codeScenario(gossip, codingTask.scenario, answer))
  run.advance({ time: 28_000, event: Infinity })
  return run
}

test('the chart and the picture show what the class reports, although node 0 hears of the crash either way', () => {
  const picture = gossip.views!.find(({ key }) => key === 'propagation')!
  const deadWith = (answer: typeof codingTask.starter) => {
    const { world, params, now } = runPastCrash(answer) as never as { world: never; params: never; now: number }
    const { condemned } = picture.read(world, params, now) as { condemned: number }
    return [gossip.probes['dead']!.read(world, params, now), condemned]
  }
  expect(deadWith(codingTask.starter)).toEqual([0, 0])
  expect(deadWith(codingTask.reference)).toEqual([1, 1])
})

test('the caption names the member that it follows, and gives its status once', () => {
  const lab = labOf(gossip, codingTask.reference)
  const { text } = selectCaption(lab, createRunState(lab, runPastCrash(codingTask.reference)) as never)
  expect(text).toMatch(/^Your detector for n1 has been in \*\*Dead\*\* since [\d:.]+$/)
})

test('a link says which of its settings the code replaces', () => {
  const read = readLink(`/gossip/rumor?nodes=5000&design=${encodeURIComponent(alternative)}`, [gossip])
  expect(JSON.stringify(read)).toContain('Changed nodes from 5000 to 8, which code needs.')
})

test('a cluster that is too large for code is rejected', async () => {
  const large = runLab({ lab: 'gossip' }, { set: { design: alternative, nodes: 5000 } })
  await expect(large).rejects.toThrow('code runs only with nodes=8, not 5000')
})

test('the headline metrics are the class’s, and a diagram keeps the cluster’s', () => {
  const probesWith = (design: string) => {
    const { params } = withDesign(gossip, presetScenario(gossip), design)
    return labOf(gossip, params).metrics.flatMap(({ probe, shownWhen }) => (shownWhen?.(params) ? probe : []))
  }
  expect(probesWith(alternative)).toEqual(['trustedDead', 'buriedAlive'])
  expect(probesWith(gossip.designSlot!.reference)).toContain('allKnew')
})
