import { formatNumber, formatQuantity } from '../../../base/units.ts'
import { type SectionOf, size } from '../../format/field.ts'
import { UNLIMITED } from '../../format/limits.ts'
import type { MemorySpec } from '../../format/types.ts'
import type { ServiceFormat } from '../format.ts'

const section: SectionOf<MemorySpec> = {
  label: 'Memory',
  help: 'Every queued or running request holds memory. A replica that exceeds its limit is killed and restarted (OOMKilled).',
  fields: {
    limit: size('Memory limit', 'The most memory that one replica may use.', {
      required: true,
      min: 1,
      recommended: 512,
      capacity: ['hardware', 'memory'],
      realKey: 'resources.limits.memory',
    }),
    perRequest: size('Memory per request', 'What a request holds from its arrival at a replica until its response.', {
      required: true,
      step: 0.1,
      recommended: 4,
    }),
    base: size('Base memory', 'What an idle replica uses.', { default: 0 }),
  },
}

/** Returns how many requests fit in a replica's memory. The epsilon compensates for floating-point error. */
export const countFitting = ({ base, limit, perRequest }: MemorySpec): number =>
  base > limit ? 0 : perRequest === 0 ? Infinity : Math.floor((limit - base) / perRequest + 1e-9)

export const memoryFormat: ServiceFormat<MemorySpec> = {
  section,
  check(reader, { entries }, { memory }) {
    const { base, limit } = memory!
    const entry = entries.get('base')
    if (entry && base > limit)
      reader.report(entry, `“base” exceeds the limit of ${formatQuantity(limit, 'MiB')}, so no replica could run.`)
  },
  warnings({ memory, queue, workers }) {
    const fitting = countFitting(memory!)
    if (fitting === 0) return [['memory.limit', 'Every request kills its replica: not even one fits within “limit”.']]
    const isUnbounded = workers === UNLIMITED || queue === UNLIMITED
    return [
      fitting >= UNLIMITED &&
        isUnbounded && [
          'memory.perRequest',
          `The memory limit has no effect: more than ${formatNumber(UNLIMITED)} requests fit, which is all that a run holds.`,
        ],
    ]
  },
}
