import { describe, expect, test } from 'vitest'
import { loadLabs } from '../../src/labs/catalog.ts'
import { editEpisode, removeEpisode } from '../../src/scenario/episode-edits.ts'
import { type Episode, listEpisodes } from '../../src/scenario/episodes.ts'
import type { Scenario } from '../../src/scenario/scenario.ts'
import { encodeShortLink, readLink } from '../../src/scenario/sharing/codec.ts'
import { LAST_EVENT } from '../../src/scenario/valid-values.ts'
import { Session } from '../../src/worker/session.ts'
import { drawSequence } from '../gestures.ts'
import { SEED, sampleSize } from '../sample.ts'

const labs = await loadLabs()

describe.each(labs)('$id', (lab) => {
  const outline = ({ control, start, end, values }: Episode) => [control, start, end, values?.extreme].join()

  /** Moves, shortens or removes one episode of a hand's sequence. */
  function drawEdit(seed: number) {
    const hand = drawSequence(lab, seed, seed % 2 === 0)
    const { scenario, time } = hand
    const episodes = listEpisodes(lab, scenario)
    const index = Math.floor(hand.between(0, episodes.length))
    const { start, end, key } = episodes[index]!
    const shift = Math.round(hand.between(-0.2, 0.2) * start)
    const edit = [
      { start: start + shift, end: end && end + shift },
      { start, end: start + Math.ceil(hand.between(0.2, 1) * ((end ?? time) - start)) },
    ][seed % 3]
    const result = edit ? editEpisode(lab, scenario, key, edit) : removeEpisode(lab, scenario, key)
    return result.kind === 'edited'
      ? [{ scenario, edited: { ...scenario, acts: result.acts.map(({ act }) => act) }, index, edit }]
      : []
  }
  const count = sampleSize(30, 900)
  const drawEdits = () => Array.from({ length: count }, (_, offset) => drawEdit(SEED + offset)).flat()

  test('most edits can be made, and leave the other episodes as they were, apart from a shared boundary', () => {
    const made = drawEdits()
    expect(made.length).toBeGreaterThan(0.8 * count)
    for (const { scenario, edited, index, edit } of made) {
      const episodes = listEpisodes(lab, scenario)
      const own = episodes[index]!
      const others = episodes.toSpliced(index, 1).map((other) => ({
        ...other,
        ...(edit && other.back.at(-1) === own.acts[0] && { end: edit.start }),
        ...(edit && own.back.at(-1) === other.acts[0] && { start: edit.end! }),
      }))
      const after = listEpisodes(lab, edited).map(outline)
      expect(after).toEqual(expect.arrayContaining(others.map(outline)))
      expect(after).toHaveLength(others.length + (edit ? 1 : 0))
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
