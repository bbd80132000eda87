import { fileText, formatComments, wholeDuration } from '../../../formats/export.ts'
import type { GossipParams } from '../params/index.ts'
import { memberlistNotes, suspicionMultiplier, swimLimitations } from './settings.ts'

/** Settings that Consul fixes at memberlist's LAN defaults. */
const fixedSettings: Partial<Record<keyof GossipParams, { readonly value: number | boolean; readonly what: string }>> =
  {
    indirectProbes: { value: 3, what: 'indirect probes stay at 3' },
    streamProbe: { value: true, what: 'the TCP fallback ping is always enabled' },
    suspicionStretch: { value: 6, what: 'the maximum suspicion timeout stays at 6 times the minimum' },
    localHealth: { value: true, what: 'local health stays on' },
    gossipToDead: { value: 30_000, what: 'dead members receive gossip for 30 s' },
    exchangeInterval: { value: 30_000, what: 'the push/pull interval stays at 30 s' },
  }

export const consulLimitations = (params: GossipParams): readonly string[] => [
  ...swimLimitations(params),
  ...Object.entries(fixedSettings)
    .filter(([name, { value }]) => params[name as keyof GossipParams] !== value)
    .map(([, { what }]) => `Not configurable in Consul: ${what}.`),
]

/** Exports the `gossip_lan` block of a Consul agent. */
export function exportConsul(params: GossipParams): string {
  const notes = [
    'Consul intends these settings for very large clusters. Use the same values on all agents in a datacenter.',

    ...memberlistNotes(params),
    'Failed members are reaped after reconnect_timeout, which is set outside this block (default 72h, minimum 8h).',
  ]
  return fileText([
    '# consul.hcl',
    ...formatComments('#', notes),
    'gossip_lan {',
    `  probe_interval  = "${wholeDuration(params.probeInterval)}"`,
    `  probe_timeout   = "${wholeDuration(Math.min(params.probeTimeout, params.probeInterval))}"`,
    `  suspicion_mult  = ${suspicionMultiplier(params)}`,
    `  retransmit_mult = ${params.retransmitMultiplier}`,
    `  gossip_interval = "${wholeDuration(params.gossipInterval)}"`,
    `  gossip_nodes    = ${params.gossipFanout}`,
    '}',
  ])
}
