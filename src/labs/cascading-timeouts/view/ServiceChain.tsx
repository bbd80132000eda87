import { Fragment } from 'react'
import { formatCount, formatNumber } from '../../../base/units.ts'
import type { Tone } from '../../../machine/part.ts'
import type { LabViewProps } from '../../../view/lab-view.ts'
import { ServiceBox, SystemLayout } from '../../../view/system/Boxes.tsx'
import { Column } from '../../../view/system/Column.tsx'
import { DroppedWork } from '../../../view/system/DroppedWork.tsx'
import { Lane } from '../../../view/system/Lane.tsx'
import type { LaneMarker } from '../../../view/system/lane-animation.ts'
import { computeStreamPhase, mixMarkers } from '../../../view/system/lane-animation.ts'
import { Queue, QueueKey } from '../../../view/system/Queue.tsx'
import { useReducedMotion } from '../../../view/system/use-reduced-motion.ts'
import { Workers } from '../../../view/system/Workers.tsx'
import { ToneShape } from '../../../view/ToneShape.tsx'
import { usePictureControls } from '../../../view/touch/controls.ts'
import { Gauge } from '../../../view/touch/Gauge.tsx'
import { Options } from '../../../view/touch/Options.tsx'
import { Press } from '../../../view/touch/Press.tsx'
import { type ChainParams, params as declared } from '../params/index.ts'
import type { ChainViewData, ServiceLoad } from './chain.ts'
import { TimeBudget } from './TimeBudget.tsx'

/** A longer chain is drawn without the services in its middle. */
const MAX_CALLERS = 3
const MAX_ARROWS = 9
/** An unbounded queue is drawn full at this many calls per worker. */
const FULL_QUEUE_PER_WORKER = 6

const deadlineChecks = { anything: 'any call', notOver: 'if not expired', canFinish: 'if it can finish' }

type Props = LabViewProps & { readonly chain: ChainViewData }

const countBusy = ({ blocked, wasted, working }: ServiceLoad): number => blocked + wasted + working
const countQueued = ({ abandoned, late, waiting }: ServiceLoad): number => abandoned + late + waiting
/** When calls fail or are retried, their number says more than the number of busy workers. */
const showsCallCounts = ({ isFailing, loads }: ChainViewData): boolean =>
  isFailing || Math.round(loads.at(-1)!.perRequest) > 1

/** Draws the users, the services that wait for each other, and C with its queue and workers. */
export function ServiceChain(props: Props) {
  const { chain, compact, speed } = props
  const { begins, callTimeout, rules, timeouts } = props.params as ChainParams
  // Otherwise C's caller has a timeout of its own, or the calls fail before it matters.
  const showsBudget = rules === 'own' && timeouts === 'equal' && !chain.isFailing
  const { loads, now, recentFailures, recentSuccesses, served } = chain
  const phase = computeStreamPhase(now, speed, useReducedMotion())
  const failure: Tone = served.failed > 0 ? 'failed' : 'caution'
  const traffic = [
    { rate: recentSuccesses, tone: 'fine' },
    { rate: recentFailures, tone: failure },
  ] as const
  const responses = mixMarkers(traffic, 2, phase)
  const last = loads.at(-1)!
  const callers = loads.slice(0, -1).filter((_, n) => n < MAX_CALLERS - 1 || n === loads.length - 2)
  const summary =
    `C is processing ${formatCount(countBusy(last), 'calls')}, ${formatNumber(last.wasted)} of them too late. ` +
    `Its queue holds ${formatCount(countQueued(last), 'calls')}, ${formatNumber(last.abandoned)} of them abandoned.`
  return (
    <SystemLayout className="service-chain" summary={summary} dense>
      <div className="chain-services">
        <Users {...props} />
        {callers.map((load) => (
          <Fragment key={load.name}>
            <Hop to={load} phase={phase} responses={responses} />
            <ServiceBox
              title={load.name}
              note={
                showsCallCounts(chain)
                  ? formatCount(load.received, 'calls')
                  : `${formatNumber(load.blocked)} of ${formatNumber(load.workers)} blocked`
              }
              object="callers"
            >
              <Workers {...load} total={load.workers} max={9} columns={3} object={`workers-${load.name}`} />
            </ServiceBox>
          </Fragment>
        ))}
        <Hop to={last} phase={phase} responses={responses} />
        <LastService {...props} load={last} />
      </div>
      {showsBudget && <TimeBudget wait={chain.longestWait} work={chain.workAtC} timeout={callTimeout} />}
      {compact && <Options param="begins" label="C starts" options={deadlineChecks} current={begins} />}
    </SystemLayout>
  )
}

/** The users' load, and the outcomes of their requests so far. */
function Users({ chain: { served }, params }: Props) {
  const hasGauge = usePictureControls().number('arrivalRate') !== undefined
  const outcomes = [
    ['fine', served.succeeded, 'succeeded'],
    ['failed', served.failed, 'failed'],
    ['caution', served.rejected, 'rejected'],
  ] as const
  return (
    <ServiceBox
      title="Users"
      note={hasGauge ? undefined : `${formatCount(Number(params['arrivalRate']), 'requests')}/s`}
      object="users"
    >
      <Gauge param="arrivalRate" label="Load" />
      {outcomes.map(
        ([tone, count, word]) =>
          (count > 0 || tone === 'fine') && (
            <b key={word} data-tone={tone}>
              <ToneShape tone={tone} /> {formatNumber(count)} {word}
            </b>
          ),
      )}
      <Column parts={outcomes} scale={Math.max(1, served.offered)} />
    </ServiceBox>
  )
}

interface HopProps {
  readonly to: ServiceLoad
  readonly phase: number
  readonly responses: readonly LaneMarker[]
}

/** The calls to a service, with one arrow for each attempt that a user request causes, and the responses. */
function Hop({ phase, responses, to }: HopProps) {
  const attempts = Math.max(1, Math.round(to.perRequest))
  const arrows = Array.from({ length: Math.min(MAX_ARROWS, attempts) }, (_, arrow) => arrow)
  return (
    <div className="chain-hop" data-object="calls">
      <div>
        {attempts > 1 && <b data-tone="failed">×{formatNumber(attempts)}</b>}
        {arrows.map((arrow) => (
          <Lane key={arrow} markers={[{ key: 0, at: (phase + 0.3 * arrow) % 1, retry: arrow > 0 }]} />
        ))}
      </div>
      <Lane direction="back" markers={responses} idle={responses.length === 0} />
    </div>
  )
}

function describeStatus({ chain, params }: Props, load: ServiceLoad): readonly [Tone, string] {
  const isWasting = load.wasted > countBusy(load) / 2
  if (params['service'] === 'stopped') return ['failed', 'stopped']
  if (chain.isFailing) return ['failed', 'failing']
  if (params['service'] === 'slow') return [isWasting ? 'failed' : 'caution', 'slow']
  return isWasting ? ['failed', countQueued(load) > 0 ? 'overloaded' : 'too slow'] : ['fine', 'up']
}

function describeWork(chain: ChainViewData, load: ServiceLoad): string {
  const busy = formatNumber(countBusy(load))
  if (load.wasted >= load.workers) return load.abandonedAtWork > 0 ? `${busy} busy, all wasted` : 'all will time out'
  if (load.wasted > 0) return `${busy} busy, ${formatNumber(load.wasted)} wasted`
  return showsCallCounts(chain) ? formatCount(load.received, 'calls') : `${busy} of ${formatNumber(load.workers)} busy`
}

/** C's queue, the calls that it rejected, and its workers. */
function LastService(props: Props & { readonly load: ServiceLoad }) {
  const { chain, load } = props
  const { queueRoom, service } = props.params as ChainParams
  const { abandoned, late, waiting, workers } = load
  const isUnbounded = queueRoom === declared.queueRoom.default
  const length = `Queue: ${formatNumber(countQueued(load))}${isUnbounded ? '' : ` of ${formatNumber(queueRoom)}`}`
  return (
    <>
      <div className="chain-queue">
        <Queue
          label={
            <>
              {queueRoom === 0 ? 'No queue' : length}
              <QueueKey look="expired" count={abandoned}>
                abandoned
              </QueueKey>
            </>
          }
          groups={[
            ['expired', abandoned],
            ['late', late],
            ['waiting', waiting],
          ]}
          capacity={isUnbounded ? FULL_QUEUE_PER_WORKER * workers : Math.max(1, queueRoom)}
          unbounded={isUnbounded && countQueued(load) > 0}
          tone={abandoned > 0 ? 'failed' : late > 0 ? 'caution' : undefined}
        />
        <QueueKey look="late" count={late}>
          too late
        </QueueKey>
        <DroppedWork count={chain.rejectedAtC} label="rejected" tone="caution" object="rejected" />
        {props.compact && <Gauge param="queueRoom" label="Holds" />}
      </div>
      <ServiceBox title="C" state={describeStatus(props, load)} note={describeWork(chain, load)} object="last">
        <Workers {...load} total={workers} down={service === 'stopped' && countBusy(load) === 0} />
        <Press
          object="last"
          name="C"
          {...(service === 'running' ? { act: 'slow', label: 'Slow down' } : { act: 'start', label: 'Restore' })}
        />
      </ServiceBox>
    </>
  )
}
