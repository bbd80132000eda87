import { type KeyboardEvent, useState } from 'react'
import { formatCount, formatNumber } from '../../../base/units.ts'
import { backendMachine } from '../../../engines/gateway/machine.ts'
import type { LabViewProps } from '../../../view/lab-view.ts'
import { useFrequentFrames } from '../../../view/motion.ts'
import { SystemLayout } from '../../../view/system/Boxes.tsx'
import { Queue } from '../../../view/system/Queue.tsx'
import { useReducedMotion } from '../../../view/system/use-reduced-motion.ts'
import { Workers } from '../../../view/system/Workers.tsx'
import { ToneShape } from '../../../view/ToneShape.tsx'
import { Gauge } from '../../../view/touch/Gauge.tsx'
import { backendBreakerMachine } from '../diagrams/breaker.ts'
import { type GatewayRequest, getCompletionTime } from '../model/request.ts'
import { Clients, perSecond } from './Clients.tsx'
import type { RequestPathData } from './data.ts'
import { stageNames } from './path.ts'
import { RequestTrace } from './Requests.tsx'

interface Props extends LabViewProps {
  readonly traffic: RequestPathData
  readonly chosen?: GatewayRequest | undefined
}

/** Centre and height of the traffic stream, as percentages of the view height. Must match view.css. */
const MIDDLE = 50
const STREAM = 46
/** Simulated milliseconds that a request dot takes to cross the gateway. */
const CROSSING = 1200

/** Returns the fraction of traffic that remains after the first `count` stages. */
function leftAfter({ gates, forwarded }: RequestPathData, count: number): number {
  const reaching = (gate: number) => gates.slice(gate).reduce((sum, { refused }) => sum + refused, forwarded)
  return reaching(count) / reaching(0) || 0
}

/** Returns the part of `leftAfter` that comes from abusive clients. */
function floodLeftAfter({ gates, flood, forwarded }: RequestPathData, count: number): number {
  const left = gates.slice(count).reduce((sum, { refusedFlood }) => sum + refusedFlood, flood.forwarded)
  return left / gates.reduce((sum, { refused }) => sum + refused, forwarded) || 0
}

/** Outlines a band that narrows at each stage. `edges` gives its top and bottom, from -1 to 1, after `count` stages. */
function outlineBand(stages: number, edges: (count: number) => readonly [top: number, bottom: number]): string {
  const side = (index: 0 | 1) =>
    Array.from({ length: stages + 1 }, (_, count) =>
      [Math.max(0, count - 0.5), Math.min(stages, count + 0.5)].map((x) => `${x},${edges(count)[index]}`),
    ).flat()
  return [...side(0), ...side(1).toReversed()].join(' ')
}

/** How far through the gateway a request got, from 0 to 1. */
function reachOf({ gates }: RequestPathData, { steps, tried }: GatewayRequest): number {
  const last = steps.find(({ result }) => result === 'over') ?? steps.at(-1)
  return tried.length > 0 ? 1 : Math.max(0, gates.findIndex(({ gate }) => gate === last?.gate) + 0.5) / gates.length
}

function Gates({
  traffic,
  chosen,
  compact,
  speed,
  choose,
}: Props & { readonly choose: (request: GatewayRequest) => void }) {
  useFrequentFrames()
  const still = useReducedMotion() || speed > 2
  const left = (count: number): number => leftAfter(traffic, count)
  const floodBand = outlineBand(traffic.gates.length, (count) => [
    left(count) - 2 * floodLeftAfter(traffic, count),
    left(count),
  ])
  return (
    <section className="gateway-gates" aria-label="Filters" data-object="gateway">
      <h2>Gateway</h2>
      <svg className="gateway-stream" aria-hidden>
        <svg viewBox={`0 -1 ${traffic.gates.length} 2`} preserveAspectRatio="none" aria-hidden>
          <polygon points={outlineBand(traffic.gates.length, (count) => [-left(count), left(count)])} />
          <polygon data-tone="caution" points={floodBand} />
        </svg>
        {chosen && <line className="gateway-chosen" x2={`${100 * reachOf(traffic, chosen)}%`} y1="50%" y2="50%" />}
        {(still ? [] : traffic.sample).map((request) => {
          const gone = (traffic.now - getCompletionTime(request)) / CROSSING
          const x = Math.min(gone, reachOf(traffic, request))
          const y = 50 + (((request.number * 37) % 80) - 40) * leftAfter(traffic, Infinity) + (gone - x) * 400
          const index = { cx: `${100 * x}%`, cy: `${y}%` }
          return (
            gone < 1 && (
              <circle key={request.number} {...index} r="4.5" onPointerDown={() => compact || choose(request)} />
            )
          )
        })}
      </svg>
      {traffic.gates.map(({ gate, refused }) => (
        <div key={gate} data-object={gate} data-major={refused > (traffic.users.rate + traffic.flood.rate) / 10}>
          <b>{stageNames[gate]}</b>
          <i />
          <span>
            {refused > 0 && `${gate === 'balancer' ? 'fails' : 'rejects'}\n${perSecond(refused)}`}
            {refused === 0 && gate === 'balancer' && traffic.retries > 0 && (
              <span>{`retries\n${perSecond(traffic.retries)}`}</span>
            )}
          </span>
        </div>
      ))}
    </section>
  )
}

/** Draws a band to each backend with a width proportional to its traffic. */
function Fan({ traffic, chosen }: Props) {
  const whole = STREAM * leftAfter(traffic, Infinity)
  const curve = (from: number, to: number) => `M0 ${from} C50 ${from} 50 ${to} 100 ${to}`
  const { backends, rest } = traffic
  const bands = rest.count > 0 ? [...backends, { index: -1, percent: rest.percent, tone: 'fine' }] : backends
  const middleOf = (backend: number) => {
    const row = backends.findIndex(({ index }) => index === backend)
    return (100 * ((row < 0 ? backends.length : row) + 0.5)) / bands.length
  }
  return (
    <svg className="gateway-fan" viewBox="0 0 100 100" preserveAspectRatio="none" aria-hidden>
      {bands.map(({ index, percent, tone }, row) => {
        const above = bands.slice(0, row).reduce((sum, band) => sum + band.percent, 0)
        const from = MIDDLE + whole * (above / 100 - 0.5)
        const width = (whole * percent) / 100
        const end = Math.min(width, 92 / bands.length)
        const to = middleOf(index) - end / 2
        const back = `v${end} C50 ${to + end} 50 ${from + width} 0 ${from + width}Z`
        return <path key={index} data-tone={tone} d={curve(from, to) + back} />
      })}
      <path className="gateway-chosen" d={chosen?.tried.map((index) => curve(MIDDLE, middleOf(index))).join('')} />
    </svg>
  )
}

function onBackendKey(event: KeyboardEvent<HTMLElement>): void {
  const { key, currentTarget: row } = event
  if (!['ArrowDown', 'ArrowUp', 'Enter', ' '].includes(key)) return
  event.preventDefault()
  event.stopPropagation()
  const neighbour = key === 'ArrowDown' ? row.nextElementSibling : row.previousElementSibling
  if (!key.startsWith('Arrow')) row.click()
  else if (neighbour instanceof HTMLElement) neighbour.focus()
}

/** More tiles than this do not fit in a backend's row. */
const WORKER_TILES = 4
/** The queue length that fills the box in a backend's row. */
const LONG_QUEUE = 40

function RemainingBackends({
  count,
  down,
  isOption,
  percent,
}: RequestPathData['rest'] & { readonly isOption: boolean }) {
  return (
    <div
      {...(isOption && {
        role: 'option',
        'aria-selected': false,
        'aria-disabled': true,
        tabIndex: -1,
        onKeyDown: onBackendKey,
      })}
      data-tone={down > 0 ? 'caution' : 'fine'}
      data-state="used"
      style={{ backgroundSize: `${percent}% 100%` }}
    >
      {formatNumber(count)} more <em>{down > 0 && `${formatNumber(down)} unavailable`}</em> <b>{percent}%</b>
    </div>
  )
}

/** The backends. In the workbench they are a listbox with one tab stop, whose selected options are the faulty ones. */
function Backends({ compact, traffic, params, onSet }: Props) {
  const workers = Number(params['workers'])
  return (
    <div
      className="gateway-backends"
      {...(!compact && { role: 'listbox', 'aria-multiselectable': true, 'aria-label': 'Faulty backends' })}
      data-object="backends"
    >
      {traffic.backends.map(({ index, state, tone, status, percent, busy, queued, connections }) => {
        const name = `backend${index + 1}`
        const [verb, next] = params[name] === 'healthy' ? ['Break', 'fails'] : ['Heal', 'healthy']
        const label = (params['guard'] === 'breaker' ? backendBreakerMachine : backendMachine).states[state]?.label
        const note = state === 'used' ? connections !== undefined && `${connections} conn.` : label
        return (
          <div
            key={index}
            {...(!compact && {
              role: 'option',
              'aria-selected': next === 'healthy',
              tabIndex: index === 0 ? 0 : -1,
              'data-hint': `${verb} backend ${index + 1}`,
              onKeyDown: onBackendKey,
              onClick: () => onSet(name, next),
            })}
            data-tone={tone}
            data-state={state}
            data-object={`backend${index + 1}`}
            style={{ backgroundSize: `${percent}% 100%` }}
          >
            <b data-marked={!compact && index === traffic.watched}>{index + 1}</b>
            <Workers total={workers} working={busy} max={WORKER_TILES} columns={Math.min(workers, WORKER_TILES)} />
            <ToneShape tone={tone} /> <span data-status={status}>{status}</span>{' '}
            {queued > workers && (
              <Queue label={`${formatNumber(queued)} queued`} groups={[['waiting', queued]]} capacity={LONG_QUEUE} />
            )}
            <em>
              {state !== 'used' && params['guard'] === 'breaker' && <small>Breaker: </small>}
              {note}
            </em>{' '}
            <b>{percent}%</b>
          </div>
        )
      })}
      {traffic.rest.count > 0 && <RemainingBackends {...traffic.rest} isOption={!compact} />}
    </div>
  )
}

/** Shows traffic flowing from clients through the filters to the backends. Selecting a request opens its trace. */
export function RequestPathView(props: Props) {
  const { compact, traffic } = props
  const [chosen, choose] = useState<GatewayRequest>()
  const summary =
    'Requests pass through the gateway’s filters to the backends. ' +
    `${formatCount(traffic.users.failed, 'legitimate requests')} failed so far.`
  return (
    <SystemLayout className="gateway" summary={summary} dense>
      <Clients traffic={traffic} onTrace={compact ? undefined : () => choose(traffic.sample[0])} />
      <Gates {...props} chosen={chosen} choose={choose} />
      <Fan {...props} chosen={chosen} />
      <Backends {...props} />
      <p className="gateway-columns" aria-hidden>
        {!compact && (
          <i>
            press to break or heal · <u>in charts</u>
          </i>
        )}{' '}
        <span>share of traffic</span>
      </p>
      {compact && (
        <div className="gauge-row" data-object="rules">
          <Gauge param="userRate" label="Each user may send" zero="any" />
          <Gauge param="tries" label="Attempts per request" />
        </div>
      )}
      {chosen && <RequestTrace key={chosen.number} request={chosen} onClose={() => choose(undefined)} />}
    </SystemLayout>
  )
}
