import { defineChallenges } from '../../../contract/declare.ts'
import type { params } from '../params/index.ts'

export const challenges = defineChallenges<typeof params>([
  {
    key: 'cheap',
    title: 'Inform 99.9% with at most 8 messages per node',
    text:
      'A rumor starts in a cluster of 1,000 nodes with 5% packet loss and no failure detection. Reach at least ' +
      '999 nodes within 20 s, using at most 8 messages per node.',
    background:
      'A node stops after about as many messages as **k**, the repeats before stopping. With **duplicate detection**, ' +
      'peers reply and only duplicates count. Blind senders count every message.',
    fixed: { nodes: 1000, watch: 'off', rumorEvery: 0, loss: 0.05, latency: 40, latencyDistribution: 'constant' },
    until: 20_000,
    goals: [
      { probe: 'informed', atLeast: 0.999 },
      { probe: 'messagesPerNode', atMost: 8 },
    ],
    controls: ['interest', 'k', 'response', 'antiEntropy'],
    screen: { chart: 'tellings' },
    explain(missed, { antiEntropy, interest, response }) {
      if (missed === 'informed' && antiEntropy === 0)
        return (
          'Every informed node stopped spreading the rumor before it had reached the rest, ' +
          'and no anti-entropy repairs that.'
        )
      if (missed === 'informed')
        return (
          'The rumor died out early, and anti-entropy every {antiEntropy} did not reach the remaining nodes in ' +
          'time.'
        )
      if (interest === 'kept')
        return 'Without a stop rule, nodes keep sending the rumor long after all of them know it.'
      if (response === 'feedback')
        return (
          'Most messages went to nodes that already knew the rumor, ' +
          'and their feedback replies count as messages too.'
        )
      return (
        'Most messages went to nodes that already knew the rumor. A higher k sends more of them, and so does each ' +
        'round of anti-entropy.'
      )
    },
    hint:
      'Without a “Stop rule”, traffic never ends. Feedback replies and anti-entropy comparisons also count as ' +
      'messages. Stop early, and use a long “Anti-entropy interval” to reach the remaining nodes.',
    solution: { interest: 'coin', response: 'blind', k: 3, antiEntropy: 6000 },
    explanation:
      'Gossip is cheap while most nodes lack the rumor, so nodes stop early and send no feedback. A few rounds ' +
      'of anti-entropy find the rest.',
  },
  {
    key: 'detect',
    title: 'Detect crashes within 5 s with no false positives',
    text:
      'Thirty nodes run for 10 minutes with 5% packet loss and no TCP fallback. Three nodes crash. Every live ' +
      'node must mark each one dead within 5 s, and no running node may be declared dead.',
    background:
      'A node probes one peer per **probe interval**, and asks others for help after the **probe timeout**. A ' +
      'suspect has several intervals to refute, times the **max suspicion multiplier** while no other node ' +
      'agrees.',
    fixed: {
      nodes: 30,
      watch: 'swim',
      streamProbe: false,
      rumors: false,
      rumorEvery: 0,
      loss: 0.05,
      latency: 40,
      latencyDistribution: 'constant',
    },
    acts: [
      { at: 60_000, do: 'crash', with: { node: 3 } },
      { at: 240_000, do: 'crash', with: { node: 11 } },
      { at: 420_000, do: 'crash', with: { node: 20 } },
    ],
    until: 600_000,
    goals: [
      { probe: 'allKnew', atMost: 5000 },
      { probe: 'falseDeaths', atMost: 0 },
    ],
    controls: ['probeInterval', 'probeTimeout', 'indirectProbes', 'suspicionStretch'],
    screen: { chart: 'members', diagram: false },
    explain(missed) {
      if (missed === 'allKnew')
        return (
          'A crashed node must first miss a probe, and then stay suspect for several probe intervals. At ' +
          '{probeInterval} per interval, that took too long.'
        )
      return (
        'Lost or late probe replies made running nodes suspect, ' +
        'and a suspicion expired before its refutation arrived.'
      )
    },
    hint:
      'Probe more often, but leave a suspect enough time to refute. More indirect probes stop packet loss from ' +
      'causing suspicions.',
    solution: { probeInterval: 300, probeTimeout: 120, indirectProbes: 5, suspicionStretch: 2 },
    explanation:
      'The suspicion timeout is a multiple of the probe interval, so frequent probes shorten both stages. More ' +
      'indirect probes keep packet loss from raising suspicions.',
  },
])
