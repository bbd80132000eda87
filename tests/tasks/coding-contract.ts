import { describe, expect, test } from 'vitest'
import { findCodeSlot } from '../../src/contract/design/code-slot.ts'
import { DESIGN, designOf } from '../../src/contract/design/design-slot.ts'
import type { AnyLab } from '../../src/contract/lab.ts'
import { checkTask } from '../../src/course/check/task-check.ts'
import { findUnknownName } from '../../src/course/model/code-outline.ts'
import { codeScenario } from '../../src/course/model/task-run.ts'
import { startRun } from '../../src/experiment/condition.ts'
import { runDigest } from '../../src/experiment/run-digest.ts'
import { loadCodingTask } from '../../src/labs/task-catalog.ts'
import { checkDeclaration } from './task-contract.ts'

/** A typical bug: one replacement in the alternative implementation. */
interface Bug {
  readonly replace: readonly [correct: string, wrong: string]
  /** The key of the rule that must fail first. */
  readonly rule: string
  readonly says?: RegExp
}

/** Code that only the tests know. */
interface TestCode {
  /** Correct implementations that are written differently from the solution. The bugs are planted in `alternative`. */
  readonly answers: { readonly alternative: string } & Readonly<Record<string, string>>
  /** By description. They must fail at least three different rules. */
  readonly bugs: Readonly<Record<string, Bug>>
  /** Set if the skeleton says that settings change. One of the answers should then copy them. */
  readonly changesSettings?: true
}

const MIN_FAILED_RULES = 3
const MAX_SKELETON_LINES = 60
/** A project's skeleton also describes its system, and may contain given classes. */
const MAX_PROJECT_LINES = 150
/** How long the task's traffic runs in the test of rewinding, as a multiple of its speed. */
const REPLAY_TIME = 20_000

/** Proves a lab's coding task: the skeleton fails, correct code passes, each bug fails its rule, and runs replay. */
export async function describeCodingTask(lab: AnyLab, { answers, bugs, changesSettings }: TestCode): Promise<void> {
  const { alternative } = answers
  const task = await loadCodingTask(lab.id)
  if (!task) throw new Error(`${lab.id} has no coding task.`)
  await findCodeSlot(lab)?.load()
  const check = (source: string) => checkTask(lab, task, { [DESIGN]: source })

  describe('the coding task', () => {
    test('is complete', () => {
      expect([...checkDeclaration(lab, task)]).toEqual([])
      expect(designOf(task.starter).split('\n').length).toBeLessThanOrEqual(
        lab.project ? MAX_PROJECT_LINES : MAX_SKELETON_LINES,
      )
      expect(new Set(Object.values(bugs).map(({ rule }) => rule)).size).toBeGreaterThanOrEqual(MIN_FAILED_RULES)
    })

    test('runs the skeleton, which breaks a rule', () => {
      const { passed, calls, text } = check(designOf(task.starter))
      expect(passed).toBe(false)
      if (lab.project) expect(text).not.toMatch(/stopped the run/)
      else expect(calls?.at(-1)?.expected, text).toBeDefined()
    })

    test('finds no unknown name in any correct answer', () => {
      const sources = Object.values({ solution: designOf(task.reference), ...answers })
      expect(sources.flatMap((source) => findUnknownName(source, designOf(task.starter)) ?? [])).toEqual([])
    })

    test.each(Object.entries(answers))('passes %s', (_, source) => {
      const { passed, text, failed = -1 } = check(source)
      expect(passed, `${task.requirements[failed]?.key}: ${text}`).toBe(true)
    })

    test('passes the solution, and changes no setting during a run unless it says so', () => {
      const solution = designOf(task.reference)
      const refusing = solution.replace(
        'constructor(',
        "configure() { throw new Error('A setting changed') }\nconstructor(",
      )
      expect(refusing).not.toBe(solution)
      expect(check(changesSettings ? solution : refusing).text).toMatch(/^Your code follows all/)
    })

    test.each(Object.entries(bugs))(
      'names the rule that a bug breaks: %s',
      (_, { replace: [from, to], rule, says }) => {
        expect(alternative).toContain(from)
        const { text, failed = -1, calls, run } = check(alternative.replace(from, () => to))
        expect(task.requirements[failed]?.key, text).toBe(rule)
        expect(text).toMatch(says ?? /Expected/)
        if (!says?.source.includes('NaN')) expect(text).not.toMatch(/NaN/)
        if (lab.project) expect(run?.position.event).toBeGreaterThanOrEqual(calls!.at(-1)!.position.event)
        else expect(run?.position).toEqual(calls?.at(-1)?.position)
      },
    )

    test('gives the same digest after rewinding and replaying', () => {
      const scenario = codeScenario(lab, task.scenario, task.reference)
      const end = { time: REPLAY_TIME * Math.max(1, task.speed ?? 1), event: Infinity }
      const run = startRun(lab, scenario)
      run.advance({ ...end, time: end.time / 2 })
      const middle = run.snapshot()
      run.advance(end)
      expect(run.now).toBe(end.time)
      const digest = runDigest(lab, run)
      run.restore(middle)
      run.advance(end)
      const fresh = startRun(lab, scenario)
      fresh.advance(end)
      expect([runDigest(lab, run), runDigest(lab, fresh)]).toEqual([digest, digest])
    })
  })
}
