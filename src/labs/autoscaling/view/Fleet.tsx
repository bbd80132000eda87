import { Hourglass, Minus, Plus } from 'lucide-react'
import { arrangeGrid } from '../../../view/scene/geometry.ts'
import { Node } from '../../../view/scene/Node.tsx'
import type { Box } from '../../../view/scene/Scene.tsx'
import { Spaced } from '../../../view/system/Spaced.tsx'
import type { ScalingSystemData } from './data/system.ts'
import { describeCapacity } from './status.ts'

/** The grid grows in these steps, so that most changes leave the other instances in place. */
const GRID_SIZES = [8, 15, 24, 40, 60]
/** Instances that are closer together, in pixels, are too small to press. */
const MIN_TARGET = 24

const icons = { pending: Hourglass, starting: Plus, terminating: Minus }

/** A serving instance fills up with its CPU use, and a ring closes around one that is starting. */
export function Fleet({ box, system }: { readonly box: Required<Box>; readonly system: ScalingSystemData }) {
  const { canScale, cpu, instances, stride } = system
  const places = (canScale && GRID_SIZES.find((size) => size >= instances.length)) || instances.length
  const { pitch, points } = arrangeGrid(places, box, 70)
  const tone = describeCapacity(system)?.[0] ?? 'fine'
  const nodes = instances.map(({ id, phase, position, progress }, index) => {
    const node = {
      at: points[index]!,
      size: Math.min(52, pitch * 0.74),
      name: `Instance ${id}`,
      label: 'none',
    } as const
    if (phase === 'crashed') return <Node key={id} {...node} state="down" />
    const press = stride === 1 && pitch >= MIN_TARGET ? { act: 'kill', args: { position }, label: 'Crash' } : undefined
    if (phase === 'ready' || phase === 'warming')
      return <Node key={id} {...node} tone={tone} level={cpu || 0} press={press} />
    const Icon = icons[phase]
    const ring = phase === 'starting' ? ({ fraction: progress, tone: 'caution' } as const) : undefined
    return (
      <Node key={id} {...node} state="pending" tone={ring?.tone ?? 'idle'} ring={ring}>
        <Icon size={node.size / 2} aria-hidden />
      </Node>
    )
  })
  return <Spaced pitch={[pitch, pitch]}>{nodes}</Spaced>
}
