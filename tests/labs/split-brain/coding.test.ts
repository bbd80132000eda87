import { expect, test } from 'vitest'
import { labOf } from '../../../src/contract/derive.ts'
import { codeScenario } from '../../../src/course/model/task-run.ts'
import { startRun } from '../../../src/experiment/condition.ts'
import { readCaption } from '../../../src/explain/caption.ts'
import { codingTask } from '../../../src/labs/split-brain/course/coding.ts'
import { splitBrain } from '../../../src/labs/split-brain/lab.ts'
import { answers } from '../../tasks/code/answers/split-brain.ts'
import { describeCodingTask } from '../../tasks/coding-contract.ts'

await describeCodingTask(splitBrain, {
  answers,
  bugs: {
    'a minority commits': {
      replace: ['missing < entry.replicas', 'entry.replicas > 1'],
      rule: 'partition',
      says: /on 2 of 5 nodes/,
    },
    'a commit needs every node': {
      replace: ['missing < entry.replicas', 'missing === 0'],
      rule: 'partition',
      says: /did not commit/,
    },
    'an equal log gets no vote': { replace: ['>= rank', '> rank'], rule: 'partition', says: /rejected/ },
    'the quorum is a constant': {
      replace: ['missing < entry.replicas', 'entry.replicas >= 3'],
      rule: 'sizes',
      says: /on 2 of 3 nodes/,
    },
    'it votes twice': { replace: ['(voter.votedFor)', '(false)'], rule: 'rivals', says: /after voting for/ },
    'only a candidate withholds its vote': {
      replace: ['(voter.votedFor)', '(voter.votedFor === voter.id)'],
      rule: 'rivals',
      says: /after voting for/,
    },
    'it compares only terms': { replace: [' + member.lastLogIndex', ''], rule: 'stale', says: /voted for E/ },
    'it compares only lengths': { replace: ['1e9', '0'], rule: 'returning', says: /overwritten/ },
    'it requires both the term and the length': {
      replace: ['>= rank(voter)', '>= rank(voter) && candidate.lastLogIndex >= voter.lastLogIndex'],
      rule: 'returning',
      says: /rejected/,
    },
    'either the term or the length is enough': {
      replace: ['>= rank(voter)', '>= rank(voter) || candidate.lastLogIndex >= voter.lastLogIndex'],
      rule: 'returning',
      says: /overwritten/,
    },
    'it counts the replicas of an older entry': {
      replace: ['entry.term === term', 'true'],
      rule: 'inherited',
      says: /from term 1/,
    },
  },
})

test('the caption names the write quorum that the class uses', () => {
  const design = answers.alternative.replace('missing < entry.replicas', 'missing <= 1')
  const scenario = codeScenario(splitBrain, codingTask.scenario, { design })
  const run = startRun(splitBrain, scenario)
  run.advance({ time: 2000, event: Infinity })
  expect(readCaption(labOf(splitBrain, scenario.params), run).text).toContain('4 nodes')
})
