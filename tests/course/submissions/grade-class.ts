// Grades a generated class with the CLI, and compares the sheet with what was planted and with the page's.
import assert from 'node:assert/strict'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join, sep } from 'node:path'
import { zipSync } from 'fflate'
import type { GradebookRow } from '../../../src/api/index.ts'
import { runSimCommand } from '../../../src/cli/sim-command.ts'
import { createDice, drawMembers, drawTasks, drawTeams, type Member, type Planted } from './classes.ts'
import { type Exporter, exporters, fullName, toCsv } from './downloads.ts'
import { checkOnPage } from './on-page.ts'

export const FAULTS = ['merged', 'lost', 'wrongly unanswered', 'other'] as const

export interface Fault {
  readonly kind: (typeof FAULTS)[number]
  readonly text: string
}

export interface GradedClass {
  readonly platform: string
  readonly learners: number
  /** The learners whose work the first sheet kept apart from the roster, with a warning. */
  readonly doubted: number
  readonly faults: readonly Fault[]
}

interface Sheet {
  readonly rows: readonly GradebookRow[]
  readonly stderr: string
}

interface Truth {
  readonly exporter: Exporter
  readonly members: readonly Member[]
  readonly listed: readonly Member[]
  readonly tasks: number
  /** Whether only names link the files to the roster. */
  readonly isByName: boolean
}

const BEST_FIRST: readonly Planted[] = ['solved', 'failed', 'unreadable']

function plant({ exporter, tasks }: Truth, { attempts }: Member): readonly Planted[] {
  const kept = exporter.keepsAttempts ? attempts : attempts.slice(-1)
  return Array.from(
    { length: tasks },
    (_, task) => BEST_FIRST.find((best) => kept.some(({ results }) => results[task] === best)) ?? 'unanswered',
  )
}

const lettersOf = (member: Member): string =>
  `${fullName(member).normalize('NFD').toLowerCase().match(/\p{L}/gu)!.sort()}`

/** A learner has one row with the planted results. Only a namesake may have two, if a warning says how to join them. */
function judgeMember(truth: Truth, member: Member, rows: readonly GradebookRow[], stderr: string): Fault | [] {
  const id = truth.exporter.idOf(member)
  const planted = plant(truth, member)
  const shown = rows.map(({ key, items }) => `${key}: ${Object.values(items)}`).join(' and ')
  const fault = (kind: Fault['kind']): Fault => ({
    kind,
    text: `${fullName(member)} (${id}) has ${shown || 'no row'} instead of ${planted}`,
  })
  const mayBeDoubted =
    truth.isByName && truth.members.some((other) => other !== member && lettersOf(other) === lettersOf(member))
  if (rows.length === 0) return member.attempts.length > 0 || truth.listed.includes(member) ? fault('lost') : []
  const isMissing = (row: GradebookRow): boolean =>
    Object.values(row.items).some((cell, task) => cell === 'unanswered' && planted[task] !== cell)
  if (rows.some(isMissing)) return fault('wrongly unanswered')
  const isRight = (row: GradebookRow): boolean => `${Object.values(row.items)}` === `${planted}`
  const isOpen = (row: GradebookRow): boolean => Object.values(row.items).every((cell) => cell.startsWith('un'))
  if (!rows.every((row) => isRight(row) || (mayBeDoubted && isOpen(row)))) return fault('merged')
  if (rows.length === 1 && (isRight(rows[0]!) || member.attempts.length === 0)) {
    const isReported = truth.listed.length === 0 || truth.listed.includes(member) || stderr.includes('matches nobody')
    return isReported ? [] : fault('other')
  }
  return rows.length === 2 && mayBeDoubted && rows.some(isRight) && stderr.includes(`“${id}”`) ? [] : fault('other')
}

function judge(truth: Truth, { rows, stderr }: Sheet): readonly Fault[] {
  const ownersOf = ({ key, email }: GradebookRow) =>
    truth.members.filter(
      (each) => [truth.exporter.idOf(each), each.email, `#${each.login}`].includes(key) || email === each.email,
    )
  const strays = rows.flatMap((row): Fault | [] => {
    const { length } = ownersOf(row)
    return length === 1
      ? []
      : { kind: length > 1 ? 'merged' : 'other', text: `The row ${row.key} belongs to ${length} learners` }
  })
  const own = (member: Member) => rows.filter((row) => ownersOf(row).includes(member))
  return [...strays, ...truth.members.flatMap((member) => judgeMember(truth, member, own(member), stderr))]
}

async function grade(inputs: Readonly<Record<string, string | Uint8Array>>, args: readonly string[]): Promise<Sheet> {
  const folder = mkdtempSync(join(tmpdir(), 'setpoint-class-'))
  try {
    const paths = Object.keys(inputs).map((name) => join(folder, name))
    for (const [index, content] of Object.values(inputs).entries()) writeFileSync(paths[index]!, content)
    const { stdout, stderr } = await runSimCommand([
      '--check',
      ...paths,
      ...args,
      '--gradebook',
      '--json',
      '--jobs',
      '1',
    ])
    const rows: readonly GradebookRow[] = JSON.parse(stdout || '[]')
    const { learners } = (await checkOnPage(inputs, args))!
    assert.deepEqual(
      learners.map(({ attempts: _, ...row }) => row),
      rows.map((row) => ({ ...row, key: row.key.replaceAll(folder + sep, '') })),
    )
    return { rows, stderr }
  } finally {
    rmSync(folder, { recursive: true })
  }
}

/** The platforms take turns. Where a warning gives advice, the class is graded again after following it. */
export async function gradeClass(seed: number, diagramShare: number): Promise<GradedClass> {
  const dice = createDice(seed)
  const [platform, exporter] = Object.entries(exporters)[seed % 4]!
  const tasks = drawTasks(dice, diagramShare)
  const learners = drawMembers(dice, tasks)
  // Every third of Moodle's classes works in teams, which only its worksheet can tell apart.
  const { teams, members } = seed % 12 === 1 ? drawTeams(dice, learners) : { teams: undefined, members: learners }
  const rosterKind = teams ? 'platform' : dice.pick(['platform', 'platform', 'addresses', 'none'])
  const isByName = rosterKind === 'addresses' || (rosterKind === 'platform' && !exporter.hasIdsInRoster)
  // Somebody may have left the course. Only a roster with IDs can tell them from a namesake who is still in it.
  const hasLeft = !teams && !isByName && members.length > 2 && dice.chance(0.3)
  const listed = rosterKind === 'none' ? [] : members.slice(0, hasLeft ? -1 : undefined)
  const { files, roster } = exporter.write(teams ?? members, listed, dice)
  const form = dice.pick(['NFC', 'NFD'])
  const entries = Object.entries(files).map(([name, text]) => [name.normalize(form), Buffer.from(text)])
  const download = { 'download.zip': zipSync(Object.fromEntries(entries), { level: 0 }) }
  const writeAddresses = (heading: string, ids: readonly string[]): string =>
    toCsv([
      ['Name', 'Email', heading],
      ...listed.map((each) => [fullName(each), each.email, ids.find((id) => id === exporter.idOf(each)) ?? '']),
    ])
  const rosters =
    rosterKind === 'none' ? {} : { 'roster.csv': rosterKind === 'platform' ? roster : writeAddresses('Notes', []) }
  const inputs = dice.chance(0.5) ? { ...rosters, ...download } : { ...download, ...rosters }
  const args = ['--task', tasks.map(({ lab, key }) => `${lab}/${key}`).join(',')]
  const truth = { exporter, members, listed, tasks: tasks.length, isByName }

  const sheet = await grade(inputs, args)
  const faults = [...judge(truth, sheet)]
  const edits = isByName ? [...sheet.stderr.matchAll(/write “(.+?)” in the learner’s row.* heading “(.+?)”/g)] : []
  if (edits.length > 0) {
    const edited = writeAddresses(
      edits[0]![2]!,
      edits.map(([, id]) => id!),
    )
    faults.push(...judge({ ...truth, isByName: false }, await grade({ ...download, 'roster.csv': edited }, args)))
  }
  if (sheet.stderr.includes('--learner-by name'))
    faults.push(...judge(truth, await grade(inputs, [...args, '--learner-by', 'name'])))
  return { platform, learners: members.length, doubted: edits.length, faults }
}
