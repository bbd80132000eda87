import { expect, test } from 'vitest'
import { listChanges } from '../../../src/system/drills/changes.ts'
import { createExercise } from '../../../src/system/drills/create-exercise.ts'
import { judgeFix } from '../../../src/system/drills/judge-fix.ts'
import { system } from '../../../src/system/lab.ts'

const example = (key: string): string => String(system.presets.find((preset) => preset.key === key)!.params['spec'])

const withoutLimits = 'traffic: { to: web, rate: 5 }\nservices: { web: { calls: [db] }, db: {} }'
const withoutTimeout = `traffic: { to: web, rate: 5, timeout: 2s }
services: { web: { calls: { ads: { optional: true } } }, ads: {} }`

const examples: readonly (readonly [string, string, RegExp])[] = [
  ['cold-cache', example('cold-cache'), /flush/],
  ['probe-cascade', example('probe-cascade'), /crash/],
  ['redelivery-backlog', example('redelivery-backlog'), /slow/],
  ['retry-amplification', example('retry-amplification'), /errors/],
  ['connection-exhaustion', example('connection-exhaustion'), /deploy/],
]

test.each<(typeof examples)[number]>([
  ...examples,
  ['an optional call without a timeout', withoutTimeout, /cut/],
  ['an import without limits', withoutLimits, /errors|crash/],
])(
  '%s is drilled on the weakness that it has',
  async (_, base, kind) => {
    const result = await createExercise(system, { seed: 8300, level: 1, base })
    expect(result).toMatchObject({ exercise: { trigger: { kind: expect.stringMatching(kind) } } })
    const exercise = result.exercise!
    expect(listChanges(base, exercise.spec)).toEqual([])
    expect((await judgeFix(system, exercise, exercise.solution)).passed).toBe(true)
  },
  120_000,
)
