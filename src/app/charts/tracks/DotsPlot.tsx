import { Curve } from 'recharts'
import { type Point, UNFINISHED } from '../../../contract/chart.ts'
import type { DotsTrack, TimedDot } from '../../../contract/track.ts'
import { Marks } from '../../../view/lanes/Marks.tsx'
import { roundUpAxisMax } from '../range.ts'
import { toneColour } from '../series-style.ts'
import { useBeforeDrag } from '../use-before-drag.ts'
import { formatDotValue } from './describe.ts'
import { placeLabels } from './labels.ts'
import { Gutter, Labels, OnTimeAxis, scaleTime, type TrackPlotProps } from './parts.tsx'

/** Pixels that keep a dot at the end of the scale whole, and that separate "never" from the scale. */
const INSET = 6
const NEVER_HEIGHT = 15
/** With more dots than this, they are smaller, and only those of the most important kind have a text. */
const CROWD = 16
const MAX_LABELS = 8
/** Lines at "never" lie this many pixels below and above it in turn, so that two do not merge. */
const STAGGER = 3
/** The top of a scale on which every value is zero. */
const EMPTY_SPAN = { duration: 1000, share: 0.1 }
const SIDES = ['right', 'left', 'below', 'belowLeft'] as const
const SIDES_OF_LINE = ['belowLeft', 'right', 'aboveLeft', 'belowBefore'] as const
/** A lower scale has no room for a middle tick. */
const MIN_SCALE_HEIGHT = 28

/** Returns the position of a value, and the ticks. */
function createScale({ scale }: DotsTrack, values: readonly number[], height: number) {
  const finite = values.filter(Number.isFinite)
  const isSerial = scale === 'serial'
  const hasNever = values.includes(UNFINISHED)
  const low = isSerial && finite.length > 0 ? Math.min(...finite) : 0
  const reach = Math.max(low, ...finite) - low
  const span = isSerial ? Math.max(4, 2 * Math.ceil(reach / 2)) : roundUpAxisMax(reach || EMPTY_SPAN[scale])
  const top = INSET + (hasNever ? NEVER_HEIGHT : 0)
  const bottom = height - INSET
  const y = (value: number): number => (value === UNFINISHED ? INSET : bottom - ((value - low) / span) * (bottom - top))
  const ticks = [low, ...(bottom - top < MIN_SCALE_HEIGHT ? [] : [low + span / 2]), low + span].map(
    (value) => [y(value), formatDotValue(scale, value)] as const,
  )
  return { y, ticks: hasNever ? [...ticks, [INSET, 'never'] as const] : ticks }
}

/** The guide's known values in the time range. */
function readGuide({ samples, track, view }: TrackPlotProps<DotsTrack>): readonly Point[] {
  const values = track.guide && samples?.values[track.guide.probe]
  if (!values) return []
  return Array.from(samples!.time, (time, index): Point => [time, values[index]!]).filter(
    ([time, value]) => time >= view.from && time <= view.to && Number.isFinite(value),
  )
}

export function DotsPlot(props: TrackPlotProps<DotsTrack>) {
  const { data, height, track, view, width } = props
  const dots = data?.dots ?? []
  const earlier = useBeforeDrag(dots) ?? []
  const guide = readGuide(props)
  const x = scaleTime(view, width)
  const { ticks, y } = createScale(
    track,
    [
      ...[...dots, ...earlier, ...(props.peer?.dots ?? [])].map(({ value }) => value),
      ...guide.map(([, value]) => value),
    ],
    height,
  )
  const unfinished = dots.length > CROWD ? [] : dots.filter(({ lasted, value }) => lasted && value === UNFINISHED)
  const staggerOf = (dot: TimedDot): number =>
    unfinished.length > 1 && unfinished.includes(dot) ? STAGGER * (unfinished.indexOf(dot) % 2 ? -1 : 1) : 0
  const placeBefore = (dot: TimedDot, back: number): Point => [x(dot.at - back), y(dot.value) + staggerOf(dot)]
  const place = (dot: TimedDot): Point => placeBefore(dot, 0)
  const traceWait = (dot: TimedDot): string =>
    dot.lasted ? `M${placeBefore(dot, dot.lasted).join(' ')}H${x(dot.at)}` : ''
  // A label keeps clear of a line if it does of a few of its points.
  const occupied = dots.flatMap((dot) =>
    (dot.lasted && dots.length <= CROWD ? [0, 0.25, 0.5, 0.75, 1].map((share) => share * dot.lasted!) : [0]).map(
      (back) => placeBefore(dot, back),
    ),
  )
  const guidePoints = guide.map(([time, value]): Point => [x(time), y(value)])
  // Among several lines, a label could be taken for its neighbour's, so only the latest of each kind has one.
  const hasLines = dots.some(({ lasted }) => lasted)
  const sides = hasLines ? SIDES_OF_LINE : SIDES
  const groups = Object.entries(track.markLooks)
    .map(([kind, look]) => ({ kind, look, own: dots.filter((dot) => dot.kind === kind) }))
    .filter(({ own }) => own.length > 0)
  const labels = (dots.length > CROWD ? groups.slice(-1) : groups)
    .flatMap(({ own }) => (hasLines || own.length > CROWD ? own.slice(-1) : own))
    .flatMap((dot) =>
      dot.text === undefined ? [] : { text: dot.text, at: place(dot), tone: track.markLooks[dot.kind]!.tone },
    )
    .slice(-MAX_LABELS)
    .reverse()
  return (
    <>
      <Gutter ticks={dots.length + guide.length > 0 ? ticks : []} hasGrid width={width} height={height} />
      <OnTimeAxis {...props}>
        <Curve
          className="chart-mark-line"
          type="stepAfter"
          fill="none"
          points={guidePoints.map(([x, y]) => ({ x, y }))}
        />
        {earlier.length > 0 && (
          <g className="chart-earlier">
            {Object.entries(track.markLooks).map(([kind, look]) => (
              <Marks
                key={kind}
                look={look}
                points={earlier.filter((dot) => dot.kind === kind).map(place)}
                radius={3.5}
              />
            ))}
          </g>
        )}
        {dots.length <= CROWD &&
          groups.map(({ kind, look, own }) => (
            <path key={kind} d={own.map(traceWait).join('')} stroke={toneColour(look.tone)} strokeWidth={1.5} />
          ))}
        {groups.map(({ kind, look, own }) => (
          <Marks
            key={kind}
            look={look}
            points={own.map(place)}
            radius={dots.length > CROWD && look.shape !== 'cross' ? 2 : 3.5}
          />
        ))}
        <Labels labels={placeLabels(labels, sides, [...occupied, ...guidePoints], { start: 0, width, height })} />
      </OnTimeAxis>
      {dots.length + guide.length === 0 && (
        <p className="chart-empty">
          <span>{track.empty}</span>
        </p>
      )}
    </>
  )
}
