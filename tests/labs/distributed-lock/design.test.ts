import { describe, expect, test } from 'vitest'
import { searchForViolation } from '../../../src/experiment/search.ts'
import { distributedLock } from '../../../src/labs/distributed-lock/lab.ts'
import { withSettings } from '../../../src/scenario/scenario.ts'
import { designSlotContract } from '../../design/design-slot-contract.ts'
import { applyAllQuickFixes, designed, passesTask, play } from '../../design/running.ts'
import { withTools } from '../with-tools.ts'

const lab = await withTools(distributedLock)

designSlotContract(lab)

const { exercise = '', review } = lab.designSlot!

test('static checks report that the sample lock is stuck after a release', () => {
  expect(review(exercise).diagnostics.map(({ message }) => message)).toContain(
    'Released has no outgoing transition, so the machine can never leave it.',
  )
  expect(play(lab, designed(lab, exercise), 12_000).designSlot.difference).toMatchObject({
    yours: 'deny',
    reference: 'grant',
  })
  expect(play(lab, designed(lab, applyAllQuickFixes(lab, exercise)), 12_000).designSlot.difference).toBeUndefined()
})

test('the search finds stale writes even with a correct lock, unless fencing is on', () => {
  const found = (fencing: string) =>
    [...searchForViolation(lab, lab.searches![0]!, { design: lab.designSlot!.reference, fencing }, 1, 40)].at(-1)?.found
  expect(found('none')).toBeDefined()
  expect(found('published')).toBeUndefined()
})

test.each([
  ['X --> X : acquire', 'grant'],
  ['X --> X : acquire / deny', 'deny'],
  ['X : acquire / n = in line', 'deny'],
])('“%s” responds with “%s”', (line, answer) => {
  expect(play(lab, designed(lab, `[*] --> X\n${line}`), 3000).designSlot.answer).toBe(answer)
})

const { searches } = await lab.designSlot!.install(lab.designSlot!.all()[1]!.empty).loadTools()

describe('client 1', () => {
  const designSlot = lab.designSlot!.all()[1]!
  const client = (...rules: readonly string[]) =>
    [designSlot.empty, ...rules.map((rule) => `Idle : ${rule}`)].join('\n')
  const violation = (design: string, fencing: string, runs: number) =>
    [...searchForViolation(lab, searches![1]!, { design, fencing }, 1, runs)].at(-1)?.found

  designSlotContract(lab, designSlot)

  test('a design selects its slot, and an unknown slot is an error', () => {
    expect([designSlot.empty, exercise].map((text) => designSlot.install(text).designSlot?.title)).toEqual([
      'Your client',
      'Your lock',
    ])
    expect(review('[*] --> X\n%% seat: storage').diagnostics).toMatchObject([{ line: 2, severity: 'stops' }])
  })

  test('the design receives lock events and reads the local clock', () => {
    const design = client(
      'granted / got++',
      'renewed / kept++',
      'no answer / missed++',
      'refused / lost++',
      'no answer / rest = left',
    )
    const scenario = {
      ...withSettings(designed(lab, design), {
        clients: 1,
        heartbeat: 500,
        ttl: 1500,
        thinkTime: 10,
        workTime: 10_000,
        workDistribution: 'constant',
      }),
      acts: [
        { at: 1400, do: 'cut' },
        { at: 3400, do: 'heal' },
      ],
    }
    const at = (time: number) => play(lab, scenario, time).designSlot.instances[0]!.variables
    expect(at(1400)).toEqual([1, 2, 0, 0, 0])
    expect(at(3900).slice(1, 4)).toEqual([2, 4, 1])
    expect(at(3900)[4]).toBeLessThan(0)
  })

  test.each([
    ['write / write'],
    ['write [left < 1 s] / stop'],
    ['write [left < 1 s] / stop', 'write / look first'],
    ['granted / tries = 0', 'write [tries > 0] / stop', 'write / tries++, look first'],
  ])('the search finds stale writes for “%s” (%#) unless fencing is on', (...rules) => {
    expect(violation(client(...rules), 'none', 400)).toBeDefined()
    expect(violation(client(...rules), 'published', 40)).toBeUndefined()
    expect(passesTask(lab, 'alone', client(...rules))).toBe(false)
  })

  test('a client that never writes fails every task but causes no violation', () => {
    expect(violation(client('write / stop'), 'none', 100)).toBeUndefined()
    for (const { key } of designSlot.tasks) expect(passesTask(lab, key, client('write / stop'))).toBe(false)
  })
})

test('a missing “%% seat” line is suggested as a fix', () => {
  const { reference } = lab.designSlot!.all()[1]!
  expect(applyAllQuickFixes(lab, reference.replace('\n  %% seat: client', ''))).toBe(reference)
})
