import type { SceneSize } from '../../../view/scene/Scene.tsx'

/** Positions in the picture, in pixels. The pods stand in a row between the load balancer and the probe results. */
export function arrangePods({ height, isNarrow, width }: SceneSize, pods: number, probes: number) {
  const isLow = height < 200
  const left = isNarrow ? 68 : 78
  const right = width - (isNarrow ? 46 : 62)
  const pitch = (right - left) / pods
  const road = isLow ? 28 : 38
  const results = height - (isLow ? 24 : 30) - 14 * probes
  const size = Math.min(48, pitch * 0.74, Math.max(20, 0.25 * (results - road)))
  const row = road + (results - road) * 0.46
  return {
    width,
    height,
    isNarrow,
    isLow,
    left,
    right,
    pitch,
    road,
    results,
    size,
    row,
    /** Whether each pod has room for its name and state. */
    isLabelled: pitch >= 53,
    columnOf: (pod: number): number => left + (pod + 0.5) * pitch,
  }
}

export type PodLayout = ReturnType<typeof arrangePods>
