import { fileText, formatComments, goDuration } from '../../../formats/export.ts'
import type { GossipParams } from '../params/index.ts'
import { memberlistNotes, roundUpMultiplier, suspicionMultiplier } from './settings.ts'

/** An `AwarenessMaxMultiplier` of 1 pins the health score at 0, which disables local health awareness. */
const NO_HEALTH = 1
const LIFEGUARD_HEALTH = 8

/** Returns Go assignments to the `memberlist.Config` variable called `name`. */
function settings(name: string, params: GossipParams): readonly string[] {
  const assigned: readonly (readonly [string, string | number])[] = [
    ['ProbeInterval', goDuration(params.probeInterval)],
    ['ProbeTimeout', goDuration(Math.min(params.probeTimeout, params.probeInterval))],
    ['IndirectChecks', params.indirectProbes],
    ['DisableTcpPings', String(!params.streamProbe)],
    ['SuspicionMult', suspicionMultiplier(params)],
    ['SuspicionMaxTimeoutMult', roundUpMultiplier(params.suspicion ? params.suspicionStretch : 1)],
    ['AwarenessMaxMultiplier', params.localHealth ? LIFEGUARD_HEALTH : NO_HEALTH],
    ['RetransmitMult', params.retransmitMultiplier],
    ['GossipInterval', goDuration(params.gossipInterval)],
    ['GossipNodes', params.gossipFanout],
    ['GossipToTheDeadTime', goDuration(params.gossipToDead)],
    ['PushPullInterval', goDuration(params.exchangeInterval)],
  ]
  return assigned.map(([field, value]) => `\t${name}.${field} = ${value}`)
}

/** Exports Go code that configures hashicorp/memberlist. */
export function exportMemberlist(params: GossipParams): string {
  const notes = [...memberlistNotes(params)]
  if (params.reconnects && params.exchangeInterval > 0) {
    notes.push('memberlist does not reconnect to dead members. Use Serf, or call Join yourself.')
  }
  if (params.forgetAfter !== params.gossipToDead) {
    const here = params.forgetAfter === 0 ? 'never' : `after ${params.forgetAfter} ms`
    notes.push(
      `memberlist reaps dead members after GossipToTheDeadTime, at the end of a probe round (simulation: ${here}).`,
    )
  }
  return fileText([
    'package cluster',
    '',
    'import (',
    '\t"time"',
    '',
    '\t"github.com/hashicorp/memberlist"',
    ')',
    '',
    ...formatComments('//', notes),
    'func config() *memberlist.Config {',
    '\tc := memberlist.DefaultLANConfig()',
    ...settings('c', params),
    '\treturn c',
    '}',
  ])
}

const DAY = '24 * time.Hour'

/** Exports Go code that configures the hashicorp/serf library. */
export function exportSerf(params: GossipParams): string {
  const tries = params.reconnects && params.exchangeInterval > 0
  const retention = params.forgetAfter === 0 ? DAY : goDuration(params.forgetAfter)
  const notes = [
    'The Serf agent offers only the lan, wan and local profiles. Individual timings require the library.',
    ...memberlistNotes(params),
    'Serf tracks failed and departed members separately, and retries one random failed member per interval.',
    'A partition that outlasts ReconnectTimeout does not heal automatically. The default is 24 hours.',
  ]
  return fileText([
    'package cluster',
    '',
    'import (',
    '\t"time"',
    '',
    '\t"github.com/hashicorp/memberlist"',
    '\t"github.com/hashicorp/serf/serf"',
    ')',
    '',
    ...formatComments('//', notes),
    'func config() *serf.Config {',
    '\tm := memberlist.DefaultLANConfig()',
    ...settings('m', params),
    '\tc := serf.DefaultConfig()',
    '\tc.MemberlistConfig = m',
    `\tc.ReconnectInterval = ${tries ? goDuration(params.exchangeInterval) : DAY}`,
    `\tc.ReconnectTimeout = ${retention}`,
    `\tc.TombstoneTimeout = ${retention}`,
    '\treturn c',
    '}',
  ])
}
