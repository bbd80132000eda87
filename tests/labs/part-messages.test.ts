import { expect, test } from 'vitest'
import { runSimCommand } from '../../src/cli/sim-command.ts'
import { autoscaling } from '../../src/labs/autoscaling/lab.ts'
import { circuitBreaker } from '../../src/labs/circuit-breaker/lab.ts'
import { distributedLock } from '../../src/labs/distributed-lock/lab.ts'

async function logOf(lab: string, settings: string, ...rest: readonly string[]): Promise<string> {
  const argv = [`--lab=${lab}`, ...settings.split(' ').map((setting) => `--set=${setting}`), ...rest, '--log']
  const { stderr, stdout } = await runSimCommand(argv, [autoscaling, circuitBreaker, distributedLock])
  return stdout || stderr
}

test('an HPA’s step names the policy that limits the next one', async () => {
  const log = await logOf(
    'autoscaling',
    'policy=hpa hpaBehavior=true hpaUpPercent=0 hpaUpPods=1 hpaUpPodsPeriod=60s startInstances=1',
    '--until=4m',
  )
  expect(log).toContain('The HPA’s scaleUp policy limits its next step: it allows 1 pod per 1 min')
  expect(log).not.toContain('may scale again')
})

test('a leader gives up at its renew deadline, before its Lease expires', async () => {
  const log = await logOf(
    'distributed-lock',
    'service=election clients=1 leaseDuration=180s renewDeadline=120s',
    '--act=20s:cut',
    '--until=150s',
  )
  expect(log).toContain('Client 1 gave up at its renew deadline of 2 min. The Lease lasts 1 min longer')
  expect(log).not.toContain('its lock had expired')
})

test.each([
  [7, true],
  [3, false],
])(
  'with %i permitted probes and 3 minimum calls, the log explains resilience4j’s decision: %s',
  async (probes, explains) => {
    const log = await logOf(
      'circuit-breaker',
      `profile=resilience4j probes=${probes} minimumCalls=3 openWait=2s arrivalRate=1 arrivals=even backend=down`,
      '--until=20s',
    )
    expect(log).toContain('probes failed or were slow (3 of 3)')
    expect(log.includes('decides after the smaller of permitted probes (7) and minimum calls (3)')).toBe(explains)
  },
)
