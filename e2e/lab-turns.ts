import type { TestDetails } from '@playwright/test'
import { labIds } from '../src/labs/catalog.ts'
import { release } from './page.ts'

/** The tests that every lab has. A check of all views takes three times as long as one of the others. */
const TURNS = ['views', 'play', 'lesson', 'play', 'lesson'] as const

/** The extended suite runs one of a lab's three tests, and the release suite the others. `npm test -- <lab>` runs all. */
export const suiteForLab = (id: string, test: (typeof TURNS)[number]): TestDetails =>
  process.env['SETPOINT_LAB'] || TURNS[labIds.indexOf(id) % TURNS.length] === test ? {} : release
