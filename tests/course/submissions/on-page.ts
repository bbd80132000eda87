// Checks a class fixture as the page's worker does, for comparison with the CLI.
import { parseArgs } from 'node:util'
import { executeClassJob } from '../../../src/worker/class-job.ts'
import type { ClassJob, ClassReport, JobProgress } from '../../../src/worker/protocol.ts'

type Files = Readonly<Record<string, string | Uint8Array>>

export const toFiles = (files: Files): readonly File[] =>
  Object.entries(files).map(([name, content]) => new File([Buffer.from(content)], name))

/** Returns the job's report, and all of its progress. */
export async function runClassJob(job: Omit<ClassJob, 'kind'>) {
  const progress: JobProgress[] = []
  await executeClassJob({ kind: 'class', ...job }, (each) => progress.push(each))
  const { result } = progress.at(-1)!
  if (result.kind !== 'class') throw new Error('The job ended without a report.')
  return { ...result.report, progress }
}

const list = { type: 'string', multiple: true } as const

/** Takes the CLI's options. Returns undefined if they include one that the page lacks. */
export async function checkOnPage(files: Files, args: readonly string[]): Promise<ClassReport | undefined> {
  const options = {
    task: list,
    challenge: list,
    'learner-by': list,
    lab: list,
    drill: list,
    json: { type: 'boolean' },
  } as const
  const { values, positionals } = parseArgs({ args: [...args], options, allowPositionals: true, strict: false })
  if (values.lab || values.drill || positionals.length > 0) return undefined
  const read = (name: string): string[] => (values[name] ?? []) as string[]
  const split = (name: string): string[] => read(name).flatMap((keys) => keys.split(','))
  const inputs = toFiles(files)
  return await runClassJob({
    inputs,
    tasks: split('task'),
    challenges: split('challenge'),
    learnerBy: read('learner-by'),
  })
}

/** Writes a report as `setpoint-sim --check --gradebook` does, as JSON or as CSV. */
export const toCliOutput = ({ csv, learners, warnings }: ClassReport, isJson: boolean) => ({
  stdout: isJson
    ? `${JSON.stringify(
        learners.map(({ attempts: _, ...row }) => row),
        undefined,
        2,
      )}\n`
    : csv.gradebook,
  stderr: warnings.map((line) => `${line}\n`).join(''),
})
