// @vitest-environment happy-dom
import { afterEach, beforeEach, expect, test, vi } from 'vitest'
import type { AnyLab } from '../../../src/contract/lab.ts'
import { follow, page, unload } from './page.ts'

/** Waits for a condition, with a timeout that allows for slow machines. */
const until = (check: () => void) => vi.waitFor(check, 50_000)

/** Opens a lab, changes a setting mid-run and keeps playing, so the URL is out of date. */
async function busy(hash = '#/circuit-breaker') {
  history.pushState(null, '', hash)
  const here = await page()
  await until(() => expect(here.state().frame).toBeDefined())
  here.pause()
  here.seek(4000)
  await until(() => expect(here.state().frame?.position.time).toBe(4000))
  await here.triggerAction('burst')
  here.play()
  await until(() => expect(here.state().frame?.position.time).toBeGreaterThan(4000))
  return here
}

beforeEach(() => {
  localStorage.clear()
  sessionStorage.clear()
})
afterEach(() => vi.restoreAllMocks())

test('the address follows a change while the run plays, without a history entry', async () => {
  const here = await busy('#/circuit-breaker/overload')
  const entries = history.length
  here.setParam('connectionErrors', 1)
  await until(() => expect(location.hash).toContain('connectionErrors'))
  expect(here.state().playing).toBe(true)
  expect(history.length).toBe(entries)
})

test('the address of a playing run opens playing, shortly before the trouble', async () => {
  const sender = await busy('#/circuit-breaker/play')
  await until(() => expect(location.hash).toMatch(/at=2000&picture=\w+&playing=true/))
  const { describeOpening } = await import('../../../src/app/features/sharing/share/share-url.ts')
  const leadIn = 'from 00:02.0, shortly before “Burst of calls” at 00:04.0'
  expect(describeOpening(false)).toBe(`It replays the run ${leadIn}.`)
  expect(describeOpening(true)).toMatch(/^It opens paused at \d\d:\d\d\.\d\.$/)
  const { acts } = sender.run()
  history.pushState(null, '', location.hash)
  const recipient = await page()
  await until(() => expect(recipient.run().acts).toEqual(acts))
  expect(recipient.state().playing).toBe(true)
  recipient.pause()
  await until(() => expect(location.hash).not.toContain('playing'))
})

test('a link’s actions have no actor, also after a reload, and the visitor’s own stay theirs', async () => {
  history.pushState(null, '', '#/circuit-breaker/play?acts=3000:kill&at=9000&say=Look')
  const first = await page()
  await until(() => expect(first.state().frame?.position.time).toBe(9000))
  await first.triggerAction('burst')
  unload()
  const here = await page()
  await until(() => expect(here.run().acts).toHaveLength(2))
  const { selectReceivedScenario, listOthersActs } = await import('../../../src/app/state/page/received.ts')
  expect(selectReceivedScenario(here.state())?.message).toBe('Look')
  expect(listOthersActs().received).toEqual([{ at: 3000, do: 'kill' }])
  expect(here.left().received).toContain('say=Look')
  await here.openPreset(here.state().lab!, 'play')
  expect(here.state().received).toBeUndefined()
  here.undo()
  expect(listOthersActs().received).toHaveLength(1)
})

test('a reload of one’s own run is not a received link', async () => {
  const first = await busy('#/circuit-breaker/play')
  await until(() => expect(location.hash).toContain('acts='))
  const { acts } = first.run()
  unload()
  const here = await page()
  await until(() => expect(here.run().acts).toEqual(acts))
  expect(here.state().received).toBeUndefined()
})

test('a link selects its transition, and names one that the lab does not have', async () => {
  history.pushState(null, '', '#/circuit-breaker/outage?at=9000&why=machine.opens')
  const here = await page()
  await until(() => expect(here.state().why).toMatchObject({ part: 'machine.opens', taken: expect.anything() }))
  follow('#/circuit-breaker/outage?at=9000&why=machine.melts')
  await until(() => expect(JSON.stringify(here.state().notices)).toContain('machine.melts'))
})

test('a long drag updates the address as it goes, within Safari’s 100 times in 30 s', async () => {
  const here = await busy('#/circuit-breaker/overload')
  const replaceState = vi.spyOn(history, 'replaceState')
  const started = performance.now()
  for (let move = 0; replaceState.mock.calls.length < 4; move += 1)
    await vi.waitUntil(
      () => here.state().frame?.params['arrivalRate'] === 1 + move || here.setParam('arrivalRate', 1 + move),
      50_000,
    )
  expect((performance.now() - started) / 3).toBeGreaterThan(30_000 / 100)
})

test('the address names the system that was opened while the builder plays', async () => {
  history.pushState(null, '', '#/system/scratch')
  const here = await page()
  await until(() => expect(here.state().frame?.position.time).toBeGreaterThan(0))
  await here.openPreset(here.state().lab!, 'cold-cache')
  await until(() => expect(location.hash).toMatch(/^#\/system\/cold-cache/))
  expect(here.state().playing).toBe(true)
})

test('Back restores the run with its actions', async () => {
  const here = await busy()
  here.setSpeed(5)
  here.pause()
  const before = here.run()
  follow('#/')
  await until(() => expect(here.kind()).toBe('home'))
  history.back()
  await until(() => expect(here.kind()).toBe('lab'))
  await until(() => expect(here.run()).toEqual(before))
  expect(before.acts).toContainEqual({ at: 4000, do: 'burst' })
  expect(here.state().speed).toBe(5)
})

test('undo history survives navigating away and back, including from the home page', async () => {
  const here = await busy()
  here.pause()
  follow('#/health-checks')
  await until(() => expect(here.run().lab).toBe('health-checks'))
  expect(here.state().past).toEqual([])
  history.back()
  await until(() => expect(here.run().lab).toBe('circuit-breaker'))
  expect(here.state().past.at(-1)?.change).toBe('Burst of calls')
  // A slow machine sends frames while the run is still being restored, and only a restored run is saved.
  await until(() => expect(here.getPendingOpenCommand()).toBeUndefined())
  follow('#/')
  await until(() => expect(here.kind()).toBe('home'))
  const { lab, link } = here.left()
  expect(lab).toBe('circuit-breaker')
  here.resumeRun(lab, { run: link, playing: false, speed: 1 })
  await until(() => expect(here.kind()).toBe('lab'))
  await until(() => expect(here.run().acts).toContainEqual({ at: 4000, do: 'burst' }))
  here.undo()
  await until(() => expect(here.run().acts).not.toContainEqual({ at: 4000, do: 'burst' }))
})

test('leaving while Share is open does not write the run to the next address', async () => {
  const here = await busy('#/circuit-breaker/play')
  const { openDialog } = await import('../../../src/app/state/page/dialogs.ts')
  openDialog({ shown: 'share' })
  follow('#/about')
  await until(() => expect([here.kind(), location.hash]).toEqual(['about', '#/about']))
})

test('a reload restores the run despite other data in session storage', async () => {
  const first = await busy()
  first.pause()
  const before = first.run()
  unload()
  const kept = JSON.parse(sessionStorage.getItem('setpoint.runs /') ?? '{}') as object
  sessionStorage.setItem('setpoint.runs /', JSON.stringify({ ...kept, other: null, third: { run: 5 } }))
  const again = await page()
  await until(() => expect(again.run()).toEqual(before))
  for (const garbage of [
    '',
    '[]',
    'null',
    '{"a',
    JSON.stringify({ [again.getHistoryEntryId()]: { run: '{"lab":[' } }),
  ]) {
    sessionStorage.setItem('setpoint.runs /', garbage)
    const opened = await page()
    await until(() => expect(opened.state().frame?.scenario.lab).toBe('circuit-breaker'))
  }
})

test('opening a file can be undone, back to the run of another lab', async () => {
  const here = await busy()
  here.pause()
  const before = here.run()
  const file = JSON.stringify({ lab: 'health-checks', seed: 7 })
  expect(await here.openFile(new Blob([file]))).toBeUndefined()
  await until(() => expect(here.run().lab).toBe('health-checks'))
  expect(here.state().past.at(-1)?.change).toBe('opening the file')
  here.undo()
  await until(() => expect(here.run()).toEqual(before))
  here.redo()
  await until(() => expect(here.state().frame?.scenario.seed).toBe(7))
})

test('a dropped file opens or shows an error', async () => {
  const here = await busy()
  here.pause()
  const { handleDroppedFiles } = await import('../../../src/app/shell/file-drop.ts')
  handleDroppedFiles()
  const drop = (text: string): boolean => {
    const dataTransfer = { types: ['Files'], items: [], files: [new File([text], 'run.json')] }
    return dispatchEvent(Object.assign(new Event('drop', { cancelable: true }), { dataTransfer }))
  }
  // Otherwise the browser would navigate to the file.
  expect(drop('{')).toBe(false)
  await until(() =>
    expect(here.state().notices.map(({ title }) => title)).toEqual([
      'Line 1 is not valid JSON: the text ends before its closing bracket. Nothing was changed.',
    ]),
  )
  const rejected = [
    ['livenessProbe:\n  periodSeconds: 7\n  timeoutSeconds 2\n  failureThreshold: 3', 'Line 3 is not valid YAML'],
    ['http {\n  limit_req_zone $host zone=a:1m rate=5r/s;\n}', 'Line 2: limit_req_zone has no effect'],
    ['0,1\n'.repeat(1_000_001), 'the limit of 4,000,000 characters'],
  ] as const
  for (const [text, cause] of rejected) {
    drop(text)
    await until(() =>
      expect(
        here
          .state()
          .notices.map(({ title }) => title)
          .join(),
      ).toContain(cause),
    )
  }
  drop(JSON.stringify({ lab: 'health-checks', seed: 7 }))
  await until(() => expect(here.run().lab).toBe('health-checks'))
})

test('an invalid file or unknown lab reports an error and changes nothing', async () => {
  const here = await busy()
  here.pause()
  const before = here.run()
  expect(await here.openFile(new Blob(['no json']))).toBe('This file is not JSON. Nothing was changed.')
  expect(await here.openFile(new Blob(['{"lab":"perpetuum"}']))).toBe(
    'This file is for an unknown lab, “perpetuum”. Nothing was changed.',
  )
  expect(here.run()).toEqual(before)
  expect(here.state().past.at(-1)?.change).toBe('Burst of calls')
})

test('a run too long for a link warns once, survives a reload and resumes from the home page', async () => {
  history.pushState(null, '', '#/circuit-breaker')
  const here = await page()
  const acts = Array.from({ length: 9000 }, (_, i) => ({ at: i + Math.abs(Math.sin(i)), do: 'burst' }))
  await here.openFile(new Blob([JSON.stringify({ lab: 'circuit-breaker', acts, position: { time: 20, event: 0 } })]))
  await until(() => expect(location.hash).toBe('#/circuit-breaker'))
  await until(() =>
    expect(here.state().notices.map(({ title }) => title)).toEqual(['This run has become too long for a link.']),
  )
  const before = here.run()
  unload()
  const again = await page()
  await until(() => expect(again.run()).toEqual(before))
  expect(before.acts).toHaveLength(9000)
  const { lab, link } = again.left()
  follow('#/')
  again.resumeRun(lab, { run: link, playing: false, speed: 1 })
  await until(() => expect(again.run()).toEqual(before))
})

test('Play and the lesson each keep their place, and a step’s run can be taken into Play', async () => {
  const here = await busy('#/circuit-breaker/play')
  const lab = here.state().lab as AnyLab
  const opened = (step: number | undefined) =>
    until(() => expect([here.step(), here.getPendingOpenCommand()]).toEqual([step, undefined]))
  here.pause()
  const played = here.run()
  expect(here.resumeTab(lab, 'lesson')).toBe(false)
  follow('#/circuit-breaker?lesson=2')
  await opened(1)
  await here.pauseAndWait()
  const taught = here.run()
  here.resumeTab(lab, 'play')
  await opened(undefined)
  expect(here.run()).toEqual(played)
  here.resumeTab(lab, 'lesson')
  await opened(1)
  expect(here.run()).toEqual(taught)
  here.continueInPlay()
  expect([here.step(), here.run()]).toEqual([undefined, taught])
  expect(location.hash).not.toContain('lesson')
  history.back()
  await opened(1)
})

test('a setting that is changed before the first frame reaches the run and its address', async () => {
  history.pushState(null, '', '#/about')
  const here = await page()
  const { useSession } = await import('../../../src/app/state/session/session.ts')
  const shown = new Promise((resolve) => useSession.subscribe(({ lab }) => lab && resolve(lab)))
  follow('#/circuit-breaker/play')
  await shown
  expect(here.state().frame).toBeUndefined()
  here.setParam('arrivalRate', 17)
  await until(() => expect(here.state().frame?.params['arrivalRate']).toBe(17))
  await until(() => expect(location.hash).toContain('arrivalRate'))
})

test('Back returns through the systems that were opened before a link’s first frame', async () => {
  history.pushState(null, '', '#/about')
  const here = await page()
  const { useSession } = await import('../../../src/app/state/session/session.ts')
  const { choosePreset } = await import('../../../src/app/state/routing/choose-preset.ts')
  const shown = new Promise<AnyLab>((resolve) => useSession.subscribe(({ lab }) => lab && resolve(lab)))
  const shows = (preset: string) =>
    until(() => expect([here.state().preset, here.getPendingOpenCommand()]).toEqual([preset, undefined]))
  follow('#/system/shop?at=100')
  const builder = await shown
  expect(here.state().frame).toBeUndefined()
  for (const preset of ['cold-cache', 'scratch']) {
    choosePreset(builder, preset)
    await shows(preset)
  }
  for (const preset of ['cold-cache', 'shop']) {
    history.back()
    await shows(preset)
  }
})

test('a reload keeps an edit that was made while the link was opening', async () => {
  history.pushState(null, '', '#/about')
  const first = await page()
  const { useSession } = await import('../../../src/app/state/session/session.ts')
  const shown = new Promise((resolve) => useSession.subscribe(({ lab }) => lab && resolve(lab)))
  follow('#/circuit-breaker/play?at=3000')
  await shown
  first.restartWithSeed(77)
  unload()
  const again = await page()
  await until(() => expect(again.state().frame).toBeDefined())
  expect(again.state().frame?.scenario.seed).toBe(77)
})

const TIMED = '/circuit-breaker/play?acts=3000:kill;8000:failuresToOpen=3;12000:heal&failuresToOpen=9&at=25000'
const REPLAYED = {
  run: '/circuit-breaker/play?acts=3000:kill;12000:heal&failuresToOpen=3&at=25000&versus=failuresToOpen=9',
  comparison: {
    kind: 'tuning',
    tuning: {
      before: { failuresToOpen: 9 },
      setting: 'failuresToOpen',
      replaced: { params: { failuresToOpen: 9 }, acts: [{ at: 8000, set: { failuresToOpen: 3 } }] },
    },
  },
}

test.each([
  ['in Replay', REPLAYED, 1],
  [
    'in another incident',
    { run: '/circuit-breaker/play?at=900', comparison: { ...REPLAYED.comparison, ownRun: TIMED } },
    1,
  ],
  ['in an example', { run: '/circuit-breaker/outage?at=900', origin: REPLAYED }, 2],
])('a tab that 0.12.0 left %s can undo to the run with its timed changes', async (_, stored, steps) => {
  history.pushState({ place: 'old' }, '', '#/circuit-breaker/play')
  sessionStorage.setItem('setpoint.runs /', JSON.stringify({ old: stored }))
  const here = await page()
  await until(() => expect(here.state().frame).toBeDefined())
  expect(here.state().past).toHaveLength(steps)
  for (let step = 0; step < steps; step += 1) here.undo()
  await until(() => expect(here.run().acts?.map(({ at }) => at)).toEqual([3000, 8000, 12_000]))
  // A seek that takes longer than one frame reports its progress first.
  await until(() => expect(here.state().frame?.underway).toBeUndefined())
  expect(here.state()).toMatchObject({
    comparison: { kind: 'none' },
    frame: { position: { time: 25_000 }, scenario: { params: { failuresToOpen: 9 } } },
  })
})

test.each(['#/circuit-breaker/play?at=3000', '#/circuit-breaker?lesson=2'])(
  'the address of %s follows the message, which a reload keeps',
  async (link) => {
    history.pushState(null, '', link)
    const first = await page()
    const { setSentence } = await import('../../../src/app/state/session/session.ts')
    const { closeDialog, openDialog } = await import('../../../src/app/state/page/dialogs.ts')
    await until(() => expect(first.state().frame).toBeDefined())
    await first.pauseAndWait()
    openDialog({ shown: 'share' })
    for (const message of ['One', 'Two']) {
      setSentence(message)
      await until(() => expect(location.hash).toContain(`say=${message}`))
    }
    setSentence('Three')
    closeDialog()
    unload()
    const again = await page()
    await until(() => expect(again.state().sentence).toBe('Three'))
  },
)
