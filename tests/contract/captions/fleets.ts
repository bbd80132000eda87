import { formatDuration, formatPercent, formatQuantity } from '../../../src/base/units.ts'
import { type DecisionRecord, decisionAt, lastDecision } from '../../../src/labs/autoscaling/model/decision-log.ts'
import type { ScalingWorld } from '../../../src/labs/autoscaling/model/world.ts'
import { params as scalingParams } from '../../../src/labs/autoscaling/params/index.ts'
import type { GossipWorld } from '../../../src/labs/gossip/model/world.ts'
import { hostName } from '../../../src/labs/health-checks/model/topology.ts'
import { type HealthWorld, NOT_FAULTY } from '../../../src/labs/health-checks/model/world.ts'
import type { CaptionClaim, RunRecorder } from './run-recorder.ts'

// Labs with many instances, nodes or replicas.

const formatRatio = (value: number): string => formatQuantity(value, 'share')

const host = (run: RunRecorder, part: string): string => hostName(run.number(part, 'replica'))
const probeStreak = (run: RunRecorder, part: string): readonly (string | number)[] => [
  host(run, part),
  run.number(part, 'inRow'),
]

export const healthClaims: readonly CaptionClaim[] = [
  [/(\S+) of (\S+) replicas (?:is|are) in rotation/, (run) => [run.probe('available'), 3 * run.setting('replicas')]],
  [/(\S+) requests? served/, (run) => [run.probe('served')]],
  [/(\S+) requests? rejected so far/, (run) => [run.probe('refused')]],
  [/(\S+) came into rotation because (?:one probe|(\S+) probes)/, (run) => probeStreak(run, 'flow.letsIn')],
  [/(\S+) went out of rotation because (?:one probe|(\S+) probes)/, (run) => probeStreak(run, 'flow.takesOut')],
  [/(\S+) was killed for a restart because (?:one probe|(\S+) probes)/, (run) => probeStreak(run, 'flow.kills')],
  [
    /(\S+) of (\S+) replicas? of (\S+) (?:is|are) available/,
    (run, [, , service = '']) => [run.probe(service.toLowerCase()), run.setting('replicas'), service],
  ],
  [/(\S+) requests? failed so far/, (run) => [run.probe('failed')]],
  [
    /Probes wait (.+?) for/,
    (run, [shown]) => {
      const exceeded = ['liveTimeout', 'readyTimeout', 'lbTimeout']
        .map((name) => run.setting(name))
        .filter((timeout) => timeout <= run.setting('slowLatency'))
      return [exceeded.map((timeout) => formatDuration(timeout)).find((text) => text === shown) ?? 'no such timeout']
    },
  ],
  [/a query that takes (.+?)\.(?: |$)/, (run) => [formatDuration(run.setting('slowLatency'))]],
  [/fewer than (\S+) of the replicas/, (run) => [formatRatio(run.setting('panicThreshold'))]],
  [
    /(\S+) of (\S+) replicas are down or stopping/,
    (run) => {
      // The diagram has no totals while it follows one replica.
      const down = (run.world as HealthWorld).replicas.filter(({ container }) =>
        ['waiting', 'stopping'].includes(container.state),
      )
      return [down.length, 3 * run.setting('replicas')]
    },
  ],
  [/with (\S+) restarts? so far/, (run) => [run.probe('restarts')]],
  [
    /probes have killed (\S+) process(?:es)?(?:, (\S+) of them healthy)?/,
    (run) => [run.times('flow.kills'), run.probe('falseRestarts')],
  ],
  [
    /Replica (\S+) (?:is|has)/,
    (run, [name]) => {
      const faulty = (run.world as HealthWorld).replicas.filter(({ fault }) => fault !== NOT_FAULTY)
      return [faulty.map((replica) => hostName(replica.host)).find((other) => other === name) ?? 'another replica']
    },
  ],
]

const acts = ['machine.exceeds', 'machine.underuses', 'hpa.applies']
const lastAct = (run: RunRecorder): string => run.latest(acts)
/** Instance counts before and after the last scaling action. */
const change = (run: RunRecorder): readonly number[] => {
  const hpa = lastAct(run) === 'hpa.applies'
  return [run.number(lastAct(run), hpa ? 'current' : 'from'), run.number(lastAct(run), hpa ? 'desired' : 'to')]
}

const serving = (run: RunRecorder): number => run.probe('ready') + run.probe('warming')

/** Returns the evaluation behind the caption's scaling action, or otherwise the latest one. */
function findDecision(run: RunRecorder, text: string): DecisionRecord {
  const { decisionLog } = run.world as ScalingWorld
  const last = lastDecision(decisionLog) as DecisionRecord
  if (!/scaled|\. Now /.test(text)) return last
  for (let index = decisionLog.total - 1; ; index -= 1) {
    const decision = decisionAt(decisionLog, index)
    if (decision.at <= run.last(lastAct(run))) return decision
  }
}

/** The configured threshold or, for policies that derive their own, the one in the decision log. */
const threshold = (run: RunRecorder, key: string, text: string): string =>
  formatPercent(scalingParams.upper.shownWhen?.(run.params) ? run.setting(key) : findDecision(run, text).bound)

export const scalingClaims: readonly CaptionClaim[] = [
  [
    /CPU (\S+?%)(.*)/,
    (run, [, rest = '']) => {
      const { cpu, measure, measured } = findDecision(run, rest)
      return [formatRatio(Math.round((measure === 'cpu' ? measured : cpu) * 100) / 100), rest]
    },
  ],
  [/(\S+) instances? (?:is|are) recommended/, (run) => [findDecision(run, '').wanted]],
  [/(\S+) rejected and (\S+) timed out/, (run) => [run.probe('refused'), run.probe('gaveUp')]],
  [/(, with) (\S+) recommended/, (run) => [', with', findDecision(run, 'scaled').wanted]],
  [
    /with the (\S+) not ready/,
    ({ world }) => {
      const { chosen, metrics } = (world as ScalingWorld).lastHpaEvaluation
      return [metrics[chosen]?.unready ?? NaN]
    },
  ],
  [/scaled (?:up|down) from (\S+) to (\S+) /, change],
  [/(\S+) (?:is|are) still starting/, (run) => [run.probe('starting')]],
  [/(\S+) (?:is|are) still terminating/, (run) => [run.probe('terminating')]],
  [/(\S+) (?:is|are) still warming up/, (run) => [run.probe('warming')]],
  [/(\S+) requests? (?:is|are) queued/, (run) => [run.probe('waiting')]],
  [/(\S+) instances? (?:is|are) ready/, (run) => [run.probe('ready')]],
  [/for (\S+) instances?\./, (run) => [serving(run)]],
  [/(\S+) instances? (?:is|are) serving/, (run, [count]) => [count === 'no' ? serving(run) || 'no' : serving(run)]],
  [/keeps (\S+) instances?,/, (run) => [serving(run)]],
  [/, above (\S+?%)(?=([:,.].*))/, (run, [, rest = '']) => [threshold(run, 'upper', rest), rest]],
  [/, below (\S+?%)(?=([:,.].*))/, (run, [, rest = '']) => [threshold(run, 'lower', rest), rest]],
  [/(?<=CPU \S+ )\(target (\S+%)\)/, (run) => [formatRatio(run.setting('hpaCpu'))]],
  [/(?<=emory \S+ )\(target (\S+%)\)/, (run) => [formatRatio(run.setting('hpaMemory'))]],
  [/\(target (\S+)\/s\)/, (run) => [run.setting('hpaRequests')]],
  [
    /the cooldown after scaling from (\S+) to (\S+) has (.*?) left/,
    (run) => {
      const [from = 0, to = 0] = change(run)
      const cooldown = run.setting(to > from ? 'cooldownUp' : 'cooldownDown')
      const start = run.last(to > from ? 'machine.added' : 'machine.removed')
      return [from, to, formatDuration(Math.ceil((start + cooldown - run.now) / 1000) * 1000)]
    },
  ],
  [
    /stabilization holds (\S+), the highest recommendation in (.*?) \(/,
    (run) => [run.probe('desired'), formatDuration(run.setting('hpaDownWindow'))],
  ],
  [/(\d+) is the maximum/, (run) => [run.setting('maxInstances')]],
]

const stateChanges = [
  'suspects',
  'quiets',
  'confirms',
  'condemns',
  'drops',
  'expires',
  'convicts',
  'refutes',
  'rejoins',
]
const reported = [...stateChanges, 'beats', 'joins', 'leaves', 'forgets'].map((name) => `members.${name}`)
const latestChangeValue = (run: RunRecorder, name: string): number => run.number(run.latest(reported), name)

/** Running nodes that know the rumor. */
const informed = (run: RunRecorder): number => Math.round(run.probe('informed') * up(run))
const up = (run: RunRecorder): number => run.setting('nodes') - run.probe('down')

export const gossipClaims: readonly CaptionClaim[] = [
  [
    /A rumor begins at n(\d+): (\S+) of (\S+) (?:is|are) informed/,
    (run) => [String(run.number('rumor.begins', 'node')), informed(run), up(run)],
  ],
  [/(\S+) nodes? (?:sent the rumor to|contacted)/, (run) => [(run.world as GossipWorld).round.callers]],
  [/(\S+) nodes? (?:has|have) not received/, (run) => [up(run) - informed(run)]],
  [/Rumor (\S+) is spreading/, (run) => [run.times('rumor.begins')]],
  [/(?:and|So far,) (\S+) of (\S+) (?:is|are) informed\./, (run) => [informed(run), up(run)]],
  [
    /has been down for (.*?)[.;](?!\d)/,
    (run) => {
      const fell = (run.world as GossipWorld).stats.downAt[latestChangeValue(run, 'member')] as number
      return [formatDuration(Math.round((run.now - fell) / 100) * 100)]
    },
  ],
  [
    /^n(\d+) sees (\S+) alive/,
    (run) => [String((run.world as GossipWorld).stats.observer), run.countInStates('members', ['alive'])],
  ],
  [/informed in (\S+) round/, (run) => [Math.min(run.probe('round'), (run.world as GossipWorld).rounds)]],
  [/^Node n(\d+)/, (run) => [String(latestChangeValue(run, 'observer'))]],
  [/(?:suspect|marked|that|from|discovered|removed) n(\d+)/, (run) => [String(latestChangeValue(run, 'member'))]],
  [/In fact n(\d+)/, (run) => [String(latestChangeValue(run, 'member'))]],
  [/n(\d+) reported it/, (run) => [String(latestChangeValue(run, 'accuser'))]],
  [/no heartbeat came for (.*?)\.(?!\d)/, (run) => [formatDuration(latestChangeValue(run, 'silent'))]],
  [/(\S+) dead\. Actually, (\S+) of (\S+) nodes/, (run) => [run.probe('dead'), up(run), run.setting('nodes')]],
  [/(\S+) suspect,/, (run) => [run.probe('suspected')]],
  [/All (\S+) nodes were/, (run) => [up(run)]],
  [/(\S+) peers/, (run) => [run.setting('fanout')]],
]
