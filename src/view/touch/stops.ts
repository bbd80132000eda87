import type { PictureNumber } from './controls.ts'

type Stops = PictureNumber['stops']

/** Returns the value that is drawn nearest to `position`. `place` must rise or fall steadily. */
export function findNearestStop(stops: Stops, place: (value: number) => number, position: number): number {
  const offset = (index: number): number => place(stops.valueAt(index)) - position
  const direction = offset(stops.last) < offset(0) ? -1 : 1
  let low = 0
  let high = stops.last
  while (high - low > 1) {
    const middle = Math.floor((low + high) / 2)
    if (offset(middle) * direction < 0) low = middle
    else high = middle
  }
  return stops.valueAt(Math.abs(offset(low)) <= Math.abs(offset(high)) ? low : high)
}

/** Returns the value after a slider's key. Up always raises it, and Left and Right follow the picture. */
export function findStopAfterKey(
  stops: Stops,
  value: number,
  key: string,
  risesLeftwards: boolean,
): number | undefined {
  const right = risesLeftwards ? -1 : 1
  const page = Math.ceil(stops.last / 10)
  const moves: Readonly<Record<string, number>> = {
    ArrowUp: 1,
    ArrowDown: -1,
    ArrowRight: right,
    ArrowLeft: -right,
    PageUp: page,
    PageDown: -page,
    Home: -stops.last,
    End: stops.last,
  }
  const move = moves[key]
  return move === undefined ? undefined : stops.valueAt(Math.max(0, Math.min(stops.last, stops.indexOf(value) + move)))
}
