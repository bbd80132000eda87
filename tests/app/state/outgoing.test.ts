// @vitest-environment happy-dom
import { expect, onTestFinished, test, vi } from 'vitest'
import { specOf } from '../../../src/contract/derive.ts'
import { designOf } from '../../../src/contract/design/design-slot.ts'
import { parseLink } from '../../../src/scenario/sharing/link-text.ts'
import { compressText } from '../../../src/scenario/sharing/packing.ts'
import { encodeSequenceLink, readSequenceLink } from '../../../src/scenario/sharing/sequence-codec.ts'
import { app, reload, settle, visit } from './borrowers.ts'

const DESIGN =
  'stateDiagram-v2\n  %% SECRET\n  [*] --> Closed\n  Closed --> Open: 5 failures\n  Open --> Closed: after 3s'
const SYSTEM = '# SECRET\ntraffic: { to: web, rate: 10 }\nservices: { web: { workers: 4 } }\n'
const DESIGN_LINK = `/circuit-breaker/play?design=~${compressText(DESIGN)}&at=2000`
const SYSTEM_LINK = `/system?spec=~${compressText(SYSTEM)}&at=2000`

function expectOnlyNeededText(link: string | undefined): void {
  const content = JSON.stringify(parseLink(link ?? '').raw)
  expect(content).toMatch(/stateDiagram|services/)
  expect(content).not.toContain('SECRET')
}

function openText(): string {
  const params = app.state().frame?.scenario.params
  return designOf(params) || specOf(params)
}

test.each([
  [DESIGN_LINK, DESIGN],
  [SYSTEM_LINK, SYSTEM],
])('the address and Share drop the comments that the tab keeps: %#', async (link, text) => {
  await visit(`#${link}`)
  expectOnlyNeededText(location.hash)
  app.seek(3000)
  await settle()
  app.updateUrl()
  expect(location.hash).toContain('at=3000')
  expectOnlyNeededText(location.hash)
  const { currentRunUrl } = await import('../../../src/app/features/sharing/share/share-url.ts')
  const { toAbsoluteUrl } = await import('../../../src/app/state/page/address.ts')
  expectOnlyNeededText(currentRunUrl(true, undefined))
  expectOnlyNeededText(toAbsoluteUrl(`/embed${link}`))
  expect(JSON.stringify(parseLink(app.left().link).raw)).toContain('SECRET')
  await reload()
  expect(openText()).toBe(text)
  expectOnlyNeededText(location.hash)
})

test('a reload keeps the comments even if the tab has stored no run', async () => {
  await visit(`#${DESIGN_LINK}`)
  app.updateUrl()
  app.setActiveHistoryEntry(undefined)
  sessionStorage.clear()
  await reload()
  expect(openText()).toBe(DESIGN)
})

test('a presented sequence has no comments in its address, even those of a lab that is not open', async () => {
  await visit('#/rate-limiting/play?at=1000')
  const moments = [DESIGN_LINK, SYSTEM_LINK].map((link) => ({ link, title: 'Run', caption: '', speed: 1 }))
  const link = encodeSequenceLink({ title: 'Talk', moments })
  const presentation = new app.Presentation({ kind: 'present', origin: { kind: 'lab' }, link })
  await presentation.open()
  await settle(() => app.selectPlayerStatus(app.state()) === 'ready')
  await vi.waitFor(() => expect(location.hash).toContain('#/present'), 50_000)
  const shown = readSequenceLink(location.hash)!.sequence.moments
  expect(shown).toHaveLength(2)
  for (const bookmark of shown) expectOnlyNeededText(bookmark.link)
  expect(openText()).toBe(DESIGN)
  presentation.close()
})

test('a note’s bookmark has no comments, because notes are handed in', async () => {
  await visit(`#${DESIGN_LINK}`)
  const { addBookmark, getNotesMarkdown } = await import('../../../src/app/features/course/notebook/store.ts')
  addBookmark(app.state(), undefined)
  expectOnlyNeededText(/#\/\S+&end/.exec(getNotesMarkdown())?.[0])
})

test('a link made while a comparison of settings is opening has that comparison’s run', async () => {
  await visit('#/circuit-breaker/play?acts=5000:kill;14000:failuresToOpen=4&at=14000')
  const { currentRunUrl } = await import('../../../src/app/features/sharing/share/share-url.ts')
  const { compareSettings } = await import('../../../src/app/state/run/compare-settings.ts')
  compareSettings()
  const early = currentRunUrl(true, undefined)
  await settle()
  const { scenario } = app.state().frame!
  expect(scenario.acts).toHaveLength(1)
  await visit(new URL(early!).hash)
  expect(app.state().frame).toMatchObject({ scenario, position: { time: 14_000 } })
  expect(app.state().comparison).toMatchObject({ kind: 'settings', overrides: { failuresToOpen: 5 } })
})

test('the address gets a change at the start of a playing run, however late the worker confirms it', async () => {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] })
  onTestFinished(() => void vi.useRealTimers())
  await visit('#/circuit-breaker/play?failuresToOpen=6&at=0')
  app.play()
  expect(app.state()).toMatchObject({ playing: true, frame: { position: { time: 0 } } })
  app.setParam('failuresToOpen', 7)
  vi.advanceTimersByTime(1000)
  expect(location.hash).toContain('failuresToOpen=6')
  await settle(() => app.state().frame?.params['failuresToOpen'] === 7)
  vi.advanceTimersByTime(1000)
  expect(location.hash).toContain('failuresToOpen=7')
})
