import { renderToStaticMarkup } from 'react-dom/server'
import { expect, test } from 'vitest'
import { Backend } from '../../../src/labs/rate-limiting/view/Backend.tsx'
import { readSystem } from '../../../src/labs/rate-limiting/view/data.ts'
import { arrangeLimiter } from '../../../src/labs/rate-limiting/view/layout.ts'
import { Clients } from '../../../src/labs/rate-limiting/view/Road.tsx'
import { NO_CONTROLS, PictureControlsContext } from '../../../src/view/touch/controls.ts'
import { begin, play } from './run.ts'

test('clients that lost calls in a past burst recover in Play, and stay marked in a lesson', () => {
  const burst = { at: 1000, do: 'burst', with: { calls: 30, user: 1 } }
  const run = play(begin({ focus: 'tokenBucket', pattern: 'none', background: 0 }, [burst]), 60_000)
  const sender = readSystem(run.world, run.params, run.now).senders[0]!
  const layout = arrangeLimiter({ width: 700, height: 300, isNarrow: false }, 1, true, false)
  const draw = (hasSliders: boolean): string =>
    renderToStaticMarkup(
      <PictureControlsContext value={{ ...NO_CONTROLS, hasSliders }}>
        <Clients sender={sender} layout={layout} y={0} />
      </PictureControlsContext>,
    )
  expect(draw(true)).not.toContain('data-tone="failed"')
  expect(draw(false)).toContain('data-tone="failed"')
})

test('without the limiter, the backend is not over a limit', () => {
  const burst = { at: 1000, do: 'burst', with: { calls: 100, user: 1 } }
  const run = play(begin({ focus: 'tokenBucket', pattern: 'none', background: 0, limiting: false }, [burst]), 1500)
  const system = readSystem(run.world, run.params, run.now)
  const markup = renderToStaticMarkup(<Backend system={system} allowed={100} other={undefined} isShort={false} />)
  expect(markup).toContain('limit (off)')
  expect(markup).not.toContain('over limit')
})

test('two compared runs draw the backend against one limit, so a larger bucket does not enlarge it', () => {
  const [small, large] = [10, 1000].map((capacity) => {
    const run = play(begin({ focus: 'tokenBucket', pattern: 'none', capacity }), 1500)
    return readSystem(run.world, run.params, run.now)
  })
  const markup = renderToStaticMarkup(
    <PictureControlsContext value={{ ...NO_CONTROLS, hasSliders: true }}>
      <Backend system={large!} allowed={0} other={small!.rows[0]} isShort={false} />
    </PictureControlsContext>,
  )
  expect(markup).toContain(`other run’s limit <span>${small!.rows[0]!.bound} in`)
})

test('under sustained overload, the backend is at the bucket’s steady limit, and the burst is given apart', () => {
  const set = { focus: 'tokenBucket', pattern: 'none', background: 20, capacity: 9, refill: 4, window: 3000 } as const
  const run = play(begin(set), 12_100)
  const markup = renderToStaticMarkup(
    <PictureControlsContext value={{ ...NO_CONTROLS, hasSliders: true }}>
      <Backend system={readSystem(run.world, run.params, run.now)} allowed={0} other={undefined} isShort={false} />
    </PictureControlsContext>,
  )
  expect(markup).toMatch(/Last 3\ss: 12.*limit <span>12 in.*burst 9/)
})

test('a lesson gives the limit and the burst apart too', () => {
  const run = play(begin({ focus: 'tokenBucket', capacity: 9, refill: 4, window: 3000 }), 1000)
  const system = readSystem(run.world, run.params, run.now)
  const markup = renderToStaticMarkup(<Backend system={system} allowed={0} other={undefined} isShort={false} />)
  expect(markup).toMatch(/Peak.*limit <span>12 in.*burst 9/)
})

test('the clients have sent as many calls in a run whose limiter was turned off on the way', () => {
  const countSent = (acts: Parameters<typeof begin>[1]): number => {
    const run = play(begin({ focus: 'tokenBucket', users: 1 }, acts), 8000)
    const { allowed, rejected } = readSystem(run.world, run.params, run.now).senders[0]!
    return allowed + rejected
  }
  expect(countSent([{ at: 4000, set: { limiting: false } }])).toBe(countSent([]))
})

test.each([
  { width: 320, height: 165, hasTiers: false },
  { width: 420, height: 210, hasTiers: false },
  { width: 700, height: 300, hasTiers: true },
])('the backend’s pile has the same room with and without the limiter: %o', ({ hasTiers, ...size }) => {
  const room = (hasLimiter: boolean) =>
    arrangeLimiter({ ...size, isNarrow: size.width < 490 }, 1, hasLimiter, hasTiers).backend.slice(2)
  expect(room(false)).toEqual(room(true))
})
