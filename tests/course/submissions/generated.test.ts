import { expect, test } from 'vitest'
import { gradeClass } from './grade-class.ts'

// `npm run bench -- --classes` grades hundreds.
test.each(Array.from({ length: 16 }, (_, index) => index + 1))(
  'generated class %i gets its planted results',
  async (seed) => {
    expect((await gradeClass(seed, seed === 4 ? 1 : 0)).faults).toEqual([])
  },
  60_000,
)
