import { capitalize, formatEventTime } from '../base/units.ts'
import type { Experiment, Observation } from '../contract/experiment.ts'
import { playSpeedOf } from '../contract/play.ts'
import type { Scenario } from '../scenario/scenario.ts'
import { type ExperimentLog, MAX_REPLAY_EVENTS, startReplay, USUAL_STEP_TIME } from './experiment-log.ts'
import { findStrays } from './experiment-strays.ts'

/** The hint's box has room for this many characters. */
const MAX_LENGTH = 135
/** A stray is harmless if it moves no figure by more than this share. */
const FIGURE_TOLERANCE = 0.1

/** Lists the values on which a conclusion rests, and those of its report, so that a lesson hides no harm from a stray. */
function listFigures({ conclude, rangeOf, report }: Experiment, seen: readonly Observation[]): readonly number[] {
  const figures = rangeOf ? [seen.at(-1)!.range[1]] : []
  const record = (read: Observation['value']) => (name: string) => {
    figures.push(read(name))
    return read(name)
  }
  const recording = seen.map((each) => ({
    ...each,
    value: record(each.value),
    growth: record(each.growth),
    rate: record(each.rate),
    // A conclusion reads a step's start to give its duration.
    get start() {
      figures.push(each.end - each.start)
      return each.start
    },
  }))
  conclude(...recording)
  report(...recording)
  return figures
}

/** Whether a control run shows the same outcomes and figures. One that is too long to replay shows nothing. */
function isReproduced(log: ExperimentLog, control: Scenario, seen: readonly Observation[]): boolean {
  const slack = USUAL_STEP_TIME * playSpeedOf(log.lab)
  const [run, replay] = startReplay(log, control)
  run.advance({ time: seen.at(-1)!.end + slack, event: Infinity }, { events: MAX_REPLAY_EVENTS })
  const again = replay.status.seen
  if (again.length < seen.length || !log.experiment.conclude(...again)) return false
  const isStillChanged = (name: string): boolean => seen.at(-1)!.params[name] !== again.at(-1)!.params[name]
  if (log.experiment.claimsRecovery && Object.keys(log.lab.params).some(isStillChanged)) return false
  const expected = listFigures(log.experiment, again)
  return listFigures(log.experiment, seen).every(
    (figure, index) => Math.abs(figure - expected[index]!) <= FIGURE_TOLERANCE * Math.abs(figure),
  )
}

/** The run's totals start earlier and keep growing, so a report with counts gives the longest period that it reads. */
function writeReport({ report }: Experiment, seen: readonly Observation[]): string {
  let counted: Observation | undefined
  const recording = seen.map((each) => ({
    ...each,
    growth(name: string) {
      if (!counted || each.lasted > counted.lasted) counted = each
      return each.growth(name)
    },
  }))
  const text = report(...recording)
  return counted ? `from ${formatEventTime(counted.span.start)} to ${formatEventTime(counted.end)}, ${text}` : text
}

const fits = (text: string): boolean => text.replaceAll('**', '').length <= MAX_LENGTH

/** The run's totals keep growing beside a lesson, so one that rests on them is dated if there is room. */
function writeLesson({ conclude }: Experiment, seen: readonly Observation[]): string | false {
  const whole = seen.at(-1)!
  let readsTotal = false
  function growth(name: string): number {
    readsTotal = true
    return whole.growth(name)
  }
  const lesson = conclude(...seen.slice(0, -1), { ...whole, growth })
  if (!lesson || !readsTotal) return lesson
  const dated = `${lesson.slice(0, -1)} (as of ${formatEventTime(whole.end)}).`
  return fits(dated) ? dated : lesson
}

/**
 * Draws the lab's lesson only from a fair run: one that compares steps under the same settings, and either has no strays or
 * is reproduced by a replay without them. Any other run gets its measurements. Of several strays they name none, because
 * no replay has shown which one mattered.
 */
export function drawConclusion(log: ExperimentLog, scenario: Scenario, seen: readonly Observation[]): string {
  const { experiment, lab } = log
  const { control, hasStrays, isComparable, onlyStray } = findStrays(log, scenario, seen)
  const report = writeReport(experiment, seen)
  const lesson = isComparable && writeLesson(experiment, seen)
  if (lesson && (!hasStrays || isReproduced(log, control, seen))) return lesson

  if (!hasStrays) return `In this experiment, ${report}.`
  const stray = onlyStray && (lab.params[onlyStray] ?? lab.acts[onlyStray]).label
  const measured = `This run departed from the steps. ${capitalize(report)}.`
  const wordings = stray ? [`Using **${stray}** departed from the steps. ${capitalize(report)}.`, measured] : [measured]
  return wordings.flatMap((text) => [`${text} **Start over** to try again.`, text]).find(fits) ?? measured
}
