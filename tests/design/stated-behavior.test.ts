import { describe, expect, test } from 'vitest'
import { applyQuickFix, withVersionMarker } from '../../src/contract/design/design-slot.ts'
import { TASK_MARKER } from '../../src/contract/design/task-marker.ts'
import type { AnyLab } from '../../src/contract/lab.ts'
import { readProbe } from '../../src/experiment/condition.ts'
import { loadLab } from '../../src/labs/catalog.ts'
import { designed, play } from './running.ts'

const breaker = (await loadLab('circuit-breaker'))!
const check = (await loadLab('health-checks'))!
const detector = (await loadLab('gossip'))!
const limiter = (await loadLab('rate-limiting'))!
const lock = (await loadLab('distributed-lock'))!
const scaler = (await loadLab('autoscaling'))!

const states = (...lines: readonly string[]): string => withVersionMarker(['stateDiagram-v2', ...lines].join('\n'))
const flowchart = (...lines: readonly string[]): string => withVersionMarker(['flowchart TD', ...lines].join('\n'))

const faultsOf = (lab: AnyLab, text: string) =>
  lab.designSlot!.review(text).diagnostics.filter(({ isWarning, severity }) => isWarning || severity !== 'note')

function measure(lab: AnyLab, text: string, probe: string, until = 60_000): number {
  return readProbe(lab.designSlot!.install(text), play(lab, designed(lab, text), until).run, probe)
}

describe('a detector', () => {
  const counting = states(
    '[*] --> Alive',
    'Alive --> Suspect : 2 pings fail',
    'Suspect --> Dead : 4 pings fail',
    'Suspect --> Alive : refuted',
    'Dead --> Alive : rejoins',
  )

  function stateAfterCrash(text: string): string {
    const acts = [{ at: 5000, do: 'crash', with: { node: 1 } }]
    const scenario = { ...designed(detector, text, 'play'), acts } as ReturnType<typeof designed>
    const { run } = play(detector, scenario, 60_000)
    return readProbe(detector.designSlot!.install(text), run, 'unburied') > 50_000 ? 'never dead' : 'dead'
  }

  test('that only counts its own probes is offered the arrows that detect a crash', () => {
    expect(faultsOf(detector, counting)).toMatchObject([
      { parts: [{ from: 'Alive', to: 'Suspect' }], fix: { label: 'Add Alive --> Suspect : accused' } },
      { parts: [{ from: 'Suspect', to: 'Dead' }], fix: { label: 'Add Suspect --> Dead : declared dead' } },
    ])
    const fixed = faultsOf(detector, counting).reduceRight((text, fault) => applyQuickFix(text, fault), counting)
    expect(faultsOf(detector, fixed)).toEqual([])
    expect([counting, fixed].map(stateAfterCrash)).toEqual(['never dead', 'dead'])
  })

  test('gets no such advice in a task', () => {
    expect(faultsOf(detector, `${counting}\n${TASK_MARKER}`)).toEqual([])
  })

  test('is told that one silence is timed again in each state', () => {
    const text = states(
      '[*] --> Alive',
      'Alive --> Suspect : no ack for 20 s',
      'Suspect --> Dead : no ack for 1 min',
      'Dead --> Alive : rejoins',
    )
    expect(faultsOf(detector, text)).toContainEqual(
      expect.objectContaining({
        parts: [{ from: 'Suspect', to: 'Dead' }],
        fix: expect.objectContaining({ label: 'Run it as after 40 s' }),
      }),
    )
  })
})

describe('an autoscaler', () => {
  const growing = (limits: string) => flowchart(`L[${limits}] --> Q{CPU > 1%?}`, 'Q -->|Yes| Up[Add 3 pods]')
  const shrinking = (rule: string) =>
    states(
      '[*] --> Steady',
      `Steady --> ScalingDown : ${rule}`,
      'ScalingDown --> Steady : ready',
      'note right of Steady : minimum 3 replicas',
    )
  const fleetOf = (text: string): number => measure(scaler, text, 'desired', 600_000)

  test.each(['Max replicas: 9', 'Min 1, max 9'])('stops at “%s”', (limits) => {
    expect([fleetOf(growing(limits)), faultsOf(scaler, growing(limits))]).toEqual([9, []])
  })

  test.each(['Max 9 pods per minute', 'Max 9 requests on a pod'])('only warns of “%s”', (limits) => {
    expect(fleetOf(growing(limits))).toBeGreaterThan(9)
    expect(faultsOf(scaler, growing(limits))).toMatchObject([{ parts: [{ from: 'L' }] }])
  })

  test('warns of a maximum exactly if the lab’s own is lower', () => {
    const own = scaler.params['maxInstances']!.default as number
    expect([own, own + 1].map((max) => faultsOf(scaler, growing(`Max ${max} pods`)).length)).toEqual([0, 1])
  })

  test('keeps the minimum in a note, unless the diagram consists of rules', () => {
    expect(fleetOf(shrinking('CPU below 500%'))).toBe(3)
    expect(fleetOf(shrinking('evaluation [CPU < 500%] / remove'))).toBe(1)
  })

  test('may return to a state that scales up when the load is low', () => {
    const text = states(
      '[*] --> Calm',
      'Calm --> ScalingUp : CPU above 85%',
      'ScalingUp --> Busy : ready',
      'Busy --> Calm : CPU below 60%',
    )
    expect(faultsOf(scaler, text)).toEqual([])
  })
})

describe('a limiter', () => {
  const asking = (step: string, question: string, yes: string, no: string) =>
    flowchart(`In[Request] --> S[${step}] --> Q{${question}}`, `Q -->|Yes| Y[${yes}]`, `Q -->|No| N[${no}]`)

  test('takes the direction of a bare count from the answer that rejects', () => {
    const text = asking('Prune old timestamps', '7 requests so far?', 'Deny', 'Forward')
    expect([measure(limiter, text, 'most'), faultsOf(limiter, text)]).toEqual([7, []])
  })

  test('rejects nothing by dropping timestamps', () => {
    const text = asking('Drop stale timestamps', 'Busy day?', 'Deny', 'Forward')
    expect(measure(limiter, text, 'refused')).toBe(0)
  })

  test.each(['Capacity 30, refill 2/s', 'Bucket of 30 tokens, refill 2/s'])('reads both numbers of “%s”', (step) => {
    const { diagnostics } = limiter.designSlot!.review(asking(step, 'Tokens left?', 'Forward', 'Deny'))
    expect(diagnostics.map(({ message }) => message).join()).toContain('min(30, tokens + (now - refilled) * 2 / 1 s)')
  })
})

test('a lock repeats its lease from an initial state of any name', () => {
  const lease = (free: string) =>
    states(
      `[*] --> ${free}`,
      `${free} --> Held : take the lock`,
      'Held --> Released : unlock',
      `Held --> ${free} : lease expires`,
      'Released --> [*]',
    )
  expect(faultsOf(lock, lease('Nobody'))).toEqual([])
  expect(measure(lock, lease('Nobody'), 'acquired')).toBe(measure(lock, lease('Free'), 'acquired'))
})

test('a label that starts with an event and goes on with a remark runs as that event', () => {
  const text = states(
    '[*] --> Free',
    'Free --> Held : acquire',
    'Held --> Free : lease expires',
    'Held --> Free : restart, memory is wiped',
  )
  expect(lock.designSlot!.review(text).diagnostics).toContainEqual(expect.objectContaining({ runsAs: 'restart' }))
})

describe('a loop in a state with a timeout', () => {
  const looping = (label: string) =>
    states(
      '[*] --> Closed',
      'Closed --> Open : 4 errors in a row',
      'Open --> Closed : after 9 s',
      `Open --> Open : ${label}`,
    )

  test.each(['another error extends the wait', 'failure, reset timer'])('“%s” is said not to restart it', (label) => {
    expect(faultsOf(breaker, looping(label))).toMatchObject([
      { message: expect.stringContaining('does not restart the timeout of Open') },
    ])
  })

  test.each([
    'still cooling down',
    'reset timeout not reached',
    'within reset timeout',
    'waiting for reset timer',
    'reset timer running',
  ])('“%s” only waits', (label) => {
    expect(faultsOf(breaker, looping(label))).toEqual([])
  })
})

test('a state that is in rotation while it waits for its first pass is offered the rule that keeps it out', () => {
  const text = states(
    '[*] --> Vetting',
    'Vetting --> Healthy : probe passes',
    'Healthy --> Unhealthy : 2 probes fail',
    'Unhealthy --> Healthy : probe passes',
  )
  const faults = faultsOf(check, text)
  expect(faults).toMatchObject([{ fix: { label: 'Add Vetting : asked / out' } }])
  expect(faultsOf(check, applyQuickFix(text, faults[0]!))).toEqual([])
})
