// @vitest-environment happy-dom
import { act } from 'react'
import { createRoot, type Root } from 'react-dom/client'
import { afterEach, beforeEach, expect, test } from 'vitest'
import View from '../../../src/labs/health-checks/View.tsx'
import { readDashboard } from '../../../src/labs/health-checks/view/data/dashboard.ts'
import { readStatusTimeline } from '../../../src/labs/health-checks/view/data/strips.ts'
import { readSystemFrame } from '../../../src/labs/health-checks/view/data/system.ts'
import { type HealthRun, play, playPreset } from './run.ts'

let root: Root
let page: HTMLElement

beforeEach(() => {
  Object.assign(globalThis, { IS_REACT_ACT_ENVIRONMENT: true })
  page = document.body.appendChild(document.createElement('main'))
  root = createRoot(page)
})

afterEach(() => {
  act(() => root.unmount())
  page.remove()
})

const nothing = () => undefined
const viewProps = { speed: 1, onSet: nothing, onAct: nothing, diagram: () => null, map: () => null }

const show = ({ now, params, world }: HealthRun) =>
  act(() =>
    root.render(
      <View
        view="dashboard"
        data={structuredClone(readDashboard(world, params, now))}
        params={params}
        {...viewProps}
      />,
    ),
  )

const press = (text: string) =>
  act(() => [...page.querySelectorAll('button')].find(({ textContent }) => textContent === text)?.click())

const line = () => page.querySelector('[data-testid="health-line"] b')?.textContent
const body = () => JSON.parse(page.querySelector('[data-testid="health-body"]')?.textContent ?? '')
const status = (service: string) =>
  [...page.querySelectorAll('.health-service')]
    .find((row) => row.querySelector('th')?.textContent === service)
    ?.querySelector('.health-status')?.textContent

test('the matrix shows OK, FAIL and DEGRADED', () => {
  show(playPreset('cache-down', 24_000))
  expect(['Auth', 'Orders', 'Search'].map(status)).toEqual(['OK', 'FAIL', 'DEGRADED'])
})

test('selecting an endpoint shows its current status and body', () => {
  show(playPreset('cache-down', 24_000))
  press('orders-2#4')
  press('/health/ready')
  expect(line()).toBe('503 Service Unavailable')
  expect(body()).toMatchObject({ status: 'fail', serviceId: 'orders-2', output: 'not passing: api' })
  press('/health/live')
  expect(line()).toBe('200 OK')
  expect(body()).toEqual({ status: 'pass', serviceId: 'orders-2' })
  press('search-1#2')
  press('/health/detailed')
  expect(line()).toBe('200 OK')
  expect(body()).toMatchObject({ status: 'warn', checks: { 'cache:responseTime': [{ status: 'fail' }] } })
  show(playPreset('cache-down', 1000))
  expect(body()).toMatchObject({ status: 'pass' })
})

test('a hung process does not respond, and a stopped one refuses connections', () => {
  const acts = [{ at: 1000, do: 'hang', with: { replica: 1 } }]
  show(play(1500, { liveReads: 'none' }, acts))
  expect(line()).toBe('no response: the process is hung')
  const twice = [500, 1000].map((at) => ({ at, do: 'kill', with: { replica: 1 } }))
  show(play(1000, {}, twice))
  expect(line()).toBe('connection refused: no process is listening')
})

test('the status history shows how long each state has lasted', () => {
  const run = playPreset('shared', 40_000)
  const { strips } = readStatusTimeline(run.world, run.params, run.now)
  const levels = (what: string) =>
    strips.find((strip) => strip.service === 'Auth' && strip.what === what)?.segments.map(({ level }) => level)
  expect(levels('Cache')).toEqual([0])
  expect(levels('DB')?.at(-1)).toBe(2)
  expect(levels('Rotation')?.at(-1)).toBe(3)
})

/** Renders the System view without a width, so that pods with the same status share a column. */
function listColumns({ now, params, world }: HealthRun): readonly (readonly string[])[] {
  const data = structuredClone(readSystemFrame(world, params, now))
  act(() => root.render(<View view="system" data={data} params={params} {...viewProps} />))
  return [...page.querySelectorAll('.replica-row > div')].map(({ children }) =>
    [...children].map(({ textContent }) => textContent.trim()),
  )
}

test('the System view shows a hung pod beside what Kubernetes believes, and its probes', () => {
  const hang = [{ at: 1000, do: 'hang', with: { replica: 4 } }]
  expect(listColumns(play(40_000, { liveReads: 'none', readyReads: 'none' }, hang))).toEqual([
    ['', 'Actual', 'Kubernetes sees', 'Requests'],
    ['8 pods', 'healthy', 'Ready', 'arriving'],
    ['orders-2', 'hung', 'Ready', 'failing'],
  ])
  const probed = listColumns(play(40_000, { liveReads: 'none' }, hang))
  expect(probed.at(-1)).toEqual(['orders-2', 'hung', 'NotReady', 'none', expect.stringMatching(/^\d failed$/)])
})

test('the System view lists failed dependencies and the probes that check them', () => {
  const columns = listColumns(playPreset('restart-storm', 14_600))
  expect(columns.flat()).not.toContain('Ready')
  expect(columns.find((column) => column.includes('Stopping'))?.[5]).toBe('3 failed')
  expect(page.querySelector('.health-needs')?.textContent).toMatch(
    /Database down.*Dependencies checked by readiness and liveness/,
  )
})
