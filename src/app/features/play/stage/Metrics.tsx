import { formatMetrics } from '../../../../contract/display/metric-text.ts'
import { formatProbes } from '../../../../contract/display/text.ts'
import type { AnyLab } from '../../../../contract/lab.ts'
import { ToneShape } from '../../../../view/ToneShape.tsx'
import type { Frame } from '../../../../worker/protocol.ts'
import { isAtPausePoint, usePresetPlayback } from '../../../state/run/preset-playback.ts'
import { useDisplayedRun } from '../../../state/session/displayed-run.ts'
import { selectStepResult, useLesson } from '../../../state/session/lesson.ts'
import { useOtherRun } from '../../../state/session/other-run.ts'
import { useReferenceRun } from '../../../state/session/reference.ts'
import { useSession } from '../../../state/session/session.ts'

type Readings = Readonly<Record<string, number>>

const listReadings = ({ levels, totals, pending }: Partial<Frame['readings']> = {}): Readings => ({
  ...levels,
  ...totals,
  ...pending,
})

/** Returns the probe values of the frame that a run's picture shows. */
export const useReadings = (useRun: typeof useDisplayedRun): Readings =>
  listReadings(useRun((state) => state.frame?.readings))

interface BaselineReadings {
  readonly title: string
  readonly readings: Readings
  /** The run has not reached the current time, so its values are withheld. */
  readonly isBehind?: boolean
}

/**
 * Returns the metrics to compare with: the built-in mechanism's while a design is edited, or else the
 * baseline of the lesson step, or of the preset at its pause point.
 */
function useBaseline(): BaselineReadings | undefined {
  const playback = usePresetPlayback()
  const hasArrived = useSession((state) => isAtPausePoint(state, playback))
  const reference = useReadings(useReferenceRun)
  const designing = useReferenceRun((state) => state.lab !== undefined)
  const stepTitle = useLesson((state) => state.active?.step.baseline?.title)
  const measured = useLesson((state) => selectStepResult(state)?.against?.probes)
  const live = useReadings(useOtherRun)
  const isLive = useOtherRun((state) => state.frame !== undefined)
  const isBehind = useOtherRun((state) => state.catchingUp)
  const stepReadings = isLive ? live : measured
  if (designing) return { title: 'with the reference', readings: reference }
  if (stepTitle !== undefined && stepReadings) return { title: stepTitle, readings: stepReadings, isBehind }
  const { preset, result } = playback
  const against = preset?.baseline
  return hasArrived && against && result?.against ? { title: against.title, readings: result.against } : undefined
}

const hasValue = (reading = NaN, optional = false): boolean =>
  optional ? Number.isFinite(reading) : !Number.isNaN(reading)

/**
 * The lab's headline metrics. Except among Play's two figures, `asPhrases`, a metric is hidden until it or its baseline
 * has a value. A checked run leads with the final values, on which its verdict rests, and compares them with those of
 * the moment shown.
 */
export function Metrics({ lab, asPhrases }: { readonly lab: AnyLab; readonly asPhrases?: boolean }) {
  const params = useDisplayedRun((state) => state.frame?.params)
  const compared = useBaseline()
  const current = useReadings(useDisplayedRun)
  const overdue = useDisplayedRun((state) => state.detail?.overdue)
  const judged = useSession(({ frame, judged }) => (frame?.position.time === judged?.time ? undefined : judged))
  const readings = { ...current, ...judged?.readings }
  const baseline: BaselineReadings | undefined = judged ? { title: 'now', readings: current } : compared
  const isFinal = (probe: string): boolean => judged !== undefined && probe in judged.readings
  if (!params) return <dl className="metrics" />
  const isPhrased = asPhrases && !baseline
  const baselineTexts = baseline ? formatProbes(lab.probes, baseline.readings) : {}
  return (
    <dl className="metrics" data-compared={baseline && true}>
      {formatMetrics(lab, params, readings, judged ? judged.overdue : overdue)
        .filter(
          ({ probe, optional }) =>
            asPhrases || hasValue(readings[probe], optional) || hasValue(baseline?.readings[probe], optional),
        )
        .map(({ label, tone, probe, optional, value, note, phrase }) => (
          <div key={label} className="metric" data-phrase={(isPhrased && phrase !== undefined) || undefined}>
            <dt>
              {tone && readings[probe] !== 0 && <ToneShape tone={tone} />}
              {label}
            </dt>
            <dd>
              <strong translate="no">{value}</strong>{' '}
              {isFinal(probe) ? (
                <span>
                  <span className="metric-final-note">{note.replace(/ ?so far$/, '')}</span> at the end
                </span>
              ) : (
                <span>{(isPhrased && phrase) || note}</span>
              )}
              {baseline && (!judged || isFinal(probe)) && hasValue(baseline.readings[probe], optional) && (
                <small>
                  <b>{baseline.isBehind ? '…' : baselineTexts[probe]}</b> {baseline.title}
                </small>
              )}
            </dd>
          </div>
        ))}
    </dl>
  )
}
