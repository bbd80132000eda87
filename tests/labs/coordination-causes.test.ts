import { describe, expect, test } from 'vitest'
import { PLAY } from '../../src/contract/play.ts'
import type { PlannedAct } from '../../src/contract/preset.ts'
import { readCaption } from '../../src/explain/caption.ts'
import { loadExplainer } from '../../src/explain/why-loader.ts'
import { loadLab } from '../../src/labs/catalog.ts'
import { presetScenario } from '../../src/scenario/scenario.ts'
import { Session } from '../../src/worker/session.ts'
import { startRun } from '../contract/running.ts'

await loadExplainer()

/** Asks Why about the caption at a time. `acts` replace those of the preset. */
async function ask(id: string, time: number, acts?: readonly PlannedAct[], preset = PLAY) {
  const lab = (await loadLab(id))!
  const scenario = presetScenario(lab, preset)
  const session = new Session([lab], () => 0)
  session.handle({ id: 0, kind: 'open', scenario: { ...scenario, acts: acts ?? scenario.acts } })
  session.handle({ id: 0, kind: 'go', to: { time, event: Infinity }, jump: true, budget: Infinity })
  const { caption, why } = session.handle({ id: 0, kind: 'why' })
  return { caption, text: why!.reasoning!.join(' '), blames: why!.blames, causalActs: why!.causalActs }
}

describe('the lock', () => {
  const pause = { at: 3000, do: 'pause' }

  test('quotes the TTL that the lease had, not a later setting', async () => {
    const { text, causalActs } = await ask('distributed-lock', 5000, [pause, { at: 3500, set: { ttl: 6000 } }])
    expect(text).toContain('expired at the end of its 1.5 s TTL')
    expect(causalActs).toEqual([0])
  })

  test('traces a rejected write to the pause', async () => {
    const { text } = await ask('distributed-lock', 7000, [pause])
    expect(text).toMatch(
      /The storage rejected.*lost its 1\.5 s lease because a pause of at least 3\.5 s had stopped it/,
    )
  })

  test('blames a partition that has healed, and not the message loss that followed', async () => {
    const acts = [
      { at: 3000, do: 'cut' },
      { at: 5000, do: 'heal' },
      { at: 5100, set: { loss: 0.01 } },
    ]
    expect((await ask('distributed-lock', 5500, acts)).blames).toEqual([{ act: 'cut' }])
  })

  test('explains a conflict by the token check of its time', async () => {
    const acts = [
      { at: 4000, do: 'pause', with: { time: 4500 } },
      { at: 9000, set: { fencing: 'maxSeen' } },
    ]
    const { text } = await ask('distributed-lock', 9500, acts, 'pause')
    expect(text).toMatch(/checked no token|token check was off/)
    expect(text).toContain('The storage’s token check has been changed.')
  })

  test('blames a delayed write, and not an earlier pause', async () => {
    expect((await ask('distributed-lock', 22_000, undefined, 'pause')).text).toMatch(/spent 4\.5\d* s in the network/)
  })
})

describe('gossip', () => {
  test('does not blame a node for a message that the user dropped', async () => {
    const drop = { at: 6650, do: 'dropMessage', with: { from: 3, to: 11, kind: 8, sent: 6500, nth: 0 } }
    const { text, causalActs } = await ask('gossip', 6900, [drop])
    expect(causalActs).toEqual([0])
    expect(text).not.toMatch(/down|unreachable/)
  })

  test('blames a slow node, and not 1% message loss', async () => {
    const lab = (await loadLab('gossip'))!
    const run = startRun(lab, presetScenario(lab, 'flapping'))
    while (readCaption(lab, run).tone !== 'suspect' && run.now < 45_000)
      run.advance({ time: run.now + 100, event: Infinity })
    const { blames } = await ask('gossip', run.now, undefined, 'flapping')
    expect(blames).toEqual([{ act: 'slow' }, { act: 'distance' }])
  })
})

test('split brain explains two leaders with the quorum of the present', async () => {
  const acts = [
    { at: 3100, do: 'part' },
    { at: 8100, set: { votesNeeded: 2, copiesNeeded: 2 } },
  ]
  const { text, causalActs } = await ask('split-brain', 12_050, acts)
  expect(text).toContain('2 nodes can store its writes, and a commit needs 2.')
  expect(causalActs).toContain(1)
})

describe('push or pull', () => {
  test('says that the controller has restarted', async () => {
    const { text } = await ask('push-or-pull', 9050, [
      { at: 0, set: { way: 'watch' } },
      { at: 3100, do: 'away' },
      { at: 4000, do: 'more' },
    ])
    expect(text).toMatch(/The controller was down, but has since restarted\.$/)
  })

  test('blames an agent’s restart, and not an earlier loss', async () => {
    const acts = [
      { at: 0, set: { way: 'push', changes: 0 } },
      { at: 3000, do: 'restart' },
    ]
    expect((await ask('push-or-pull', 6000, acts)).blames).toEqual([{ act: 'restart' }])
  })
})

test('without consensus does not blame overselling on the healing of a partition', async () => {
  const acts = [
    { at: 0, set: { rate: 10 } },
    { at: 1000, do: 'cut' },
    { at: 12_000, do: 'heal' },
  ]
  const { text, causalActs } = await ask('without-consensus', 13_000, acts)
  expect(causalActs).toContain(0)
  expect(causalActs).not.toContain(2)
  expect(text).toMatch(/^(?!.*Restore network).*“Partition the network”\. Without quotas/)
})

test('hysteresis names the raised noise beside the changes of a single threshold', async () => {
  const { caption, text, causalActs } = await ask('hysteresis', 40_100, [{ at: 14_100, set: { noise: 0.07 } }])
  expect(caption.text).toContain('a single threshold would have made')
  expect(causalActs).toEqual([0])
  expect(text).toContain('Noise scattered the readings around a true utilization of 54%')
})
