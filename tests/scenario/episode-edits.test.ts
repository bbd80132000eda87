import { describe, expect, test } from 'vitest'
import type { AnyLab } from '../../src/contract/lab.ts'
import { loadLabs } from '../../src/labs/catalog.ts'
import { parseActs, serializeActs } from '../../src/scenario/act-text.ts'
import { type EditResult, editEpisode, removeEpisode } from '../../src/scenario/episode-edits.ts'
import { listEpisodes } from '../../src/scenario/episodes.ts'
import { presetScenario, type Scenario } from '../../src/scenario/scenario.ts'
import { encodeShortLink, readLink } from '../../src/scenario/sharing/codec.ts'
import { LAST_EVENT } from '../../src/scenario/valid-values.ts'
import { Session } from '../../src/worker/session.ts'
import { drawSequence } from '../gestures.ts'
import { SEED, sampleSize } from '../sample.ts'

const labs = await loadLabs()
const [breaker, , lock] = labs as readonly [AnyLab, AnyLab, AnyLab]
const play = (lab: AnyLab, acts: string) => ({ ...presetScenario(lab, 'play'), acts: parseActs(acts) }) as Scenario
const show = (result: EditResult) => (result.kind === 'edited' ? serializeActs(result.acts) : result.kind)
const errors = (text: string) => text.replaceAll(':E', ':connectionErrors')
const DRAG = '5000:E=0.6;5700:E=1;6400:E=0.5;7100:E=0'

test.each([
  ['a moved drag keeps its shape', DRAG, 6000, 8100, '6000:E=0.6;6700:E=1;7400:E=0.5;8100:E=0'],
  ['a longer drag keeps its ramps', DRAG, 5000, 9100, '5000:E=0.6;5700:E=1;8400:E=0.5;9100:E=0'],
  ['a drag that is too short for its ramps keeps its extreme', DRAG, 5000, 5300, '5000:E=1;5300:E=0'],
  ['a fault that is still on gets its ending', '3000:kill', 3000, 5000, '3000:kill;5000:heal'],
  ['a fault without an end stays on', '3000:kill;5000:heal', 3000, undefined, '3000:kill'],
  ['an ending spares other faults', '1000:kill;2000:E=1', 1000, 4000, '1000:kill;2000:E=1;4000:backend=up'],
  ['a shared ending is not repeated', '1000:kill;2000:E=1;4000:heal', 500, 4000, '500:kill;2000:E=1;4000:heal'],
  ['a mark moves', '1000:burst', 2000, 2000, '2000:burst'],
  ['an episode cannot pass its like', '1000:burst;2000:burst', 3000, 3000, 'passes'],
  ['nor reach into it', '1000:kill;2000:heal;6000:kill;8000:heal', 1000, 7000, 'disturbs'],
  ['nor end before its start', '3000:kill;5000:heal', 3000, 3000, 'length'],
  ['nor start before the run', '3000:kill', -1, undefined, 'time'],
])('%s', (_, acts, start, end, expected) => {
  expect(show(editEpisode(breaker, play(breaker, errors(acts)), 0, { start, end }))).toBe(errors(expected))
})

test.each([
  [0.5, '5000:E=0.5;7100:E=0'],
  [0, 'value'],
])('a drag that is changed to %d gives %s', (connectionErrors, expected) => {
  const edit = { start: 5000, end: 7100, gesture: { set: { connectionErrors } } }
  expect(show(editEpisode(breaker, play(breaker, errors(DRAG)), 0, edit))).toBe(errors(expected))
})

test.each([
  ['a timed fault changes its duration', '3000:pause', 3000, 3500, '3000:pause(time=500)'],
  ['within its range', '3000:pause', 3000, 2000, 'length'],
  ['a dropped message cannot move', '3000:dropMessage', 4000, 4000, 'message'],
])('%s', (_, acts, start, end, expected) => {
  expect(show(editEpisode(lock, play(lock, acts), 0, { start, end }))).toBe(expected)
})

test.each([
  [DRAG, 0, ''],
  ['1000:E=1;2000:kill;3000:heal', 1, '1000:E=1;3000:heal'],
  ['1000:arrivalRate=90;6000:arrivalRate=1', 1, '1000:arrivalRate=90;6000:arrivalRate=4'],
])('%s without episode %i is “%s”', (acts, index, left) => {
  expect(show(removeEpisode(breaker, play(breaker, errors(acts)), index))).toBe(errors(left))
})

describe.each(labs)('$id', (lab) => {
  const outline = (scenario: Scenario) =>
    listEpisodes(lab, scenario).map(({ control, start, end, values }) => [control, start, end, values?.extreme].join())

  /** Moves, shortens or removes one episode of a hand's sequence. */
  function drawEdit(seed: number) {
    const hand = drawSequence(lab, seed, seed % 2 === 0)
    const { scenario, time } = hand
    const episodes = listEpisodes(lab, scenario)
    const index = Math.floor(hand.between(0, episodes.length))
    const { start, end } = episodes[index]!
    const shift = Math.round(hand.between(-0.2, 0.2) * start)
    const edit = [
      { start: start + shift, end: end && end + shift },
      { start, end: start + Math.ceil(hand.between(0.2, 1) * ((end ?? time) - start)) },
    ][seed % 3]
    const result = edit ? editEpisode(lab, scenario, index, edit) : removeEpisode(lab, scenario, index)
    return result.kind === 'edited' ? [{ scenario, edited: { ...scenario, acts: result.acts }, index, edit }] : []
  }
  const count = sampleSize(30, 900)
  const drawEdits = () => Array.from({ length: count }, (_, offset) => drawEdit(SEED + offset)).flat()

  test('most edits can be made, and leave the other episodes as they were', () => {
    const made = drawEdits()
    expect(made.length).toBeGreaterThan(0.8 * count)
    for (const { scenario, edited, index, edit } of made) {
      const others = outline(scenario).toSpliced(index, 1)
      expect(outline(edited)).toEqual(expect.arrayContaining(others))
      expect(outline(edited)).toHaveLength(others.length + (edit ? 1 : 0))
      expect(readLink(encodeShortLink({ scenario: edited, breakpoints: [] }, lab), labs)).toMatchObject({
        shared: { scenario: edited },
        errors: [],
      })
    }
  })

  test('an edited run equals its link opened afresh', () => {
    const { scenario, edited } = drawEdits()[0]!
    const position = { time: scenario.acts.at(-1)!.at, event: LAST_EVENT }
    const digestAfter = (...opened: Scenario[]) => {
      const session = new Session([lab], () => 0)
      for (const each of opened) session.handle({ id: 1, kind: 'open', scenario: each, position })
      return session.handle({ id: 2, kind: 'cancel' }).digest
    }
    const { shared } = readLink(encodeShortLink({ scenario: edited, breakpoints: [] }, lab), labs)
    expect(digestAfter(scenario, edited)).toMatch(digestAfter(shared.scenario))
  })
})
