import type { ImportFailure } from '../../contract/tools.ts'
import { noticeIf } from '../../formats/config/config.ts'
import { capNotices, type NoticeLimit } from '../../formats/syntax/notice.ts'
import { callsOf } from '../format/operations.ts'
import { parseSystem } from '../format/parse.ts'
import type { SystemSpec } from '../format/types.ts'
import { describeLowCoverage } from './coverage.ts'
import type { ImportedGraph } from './graph.ts'
import { readSourceFiles } from './read-files.ts'
import type { ReadOptions, SourceFile } from './reader.ts'
import { applyRemovals } from './removals.ts'
import { MISSING_POOLS_NOTICE } from './topology.ts'
import type { TraceEvidence } from './trace-evidence.ts'
import { fitGuesses } from './write/fit.ts'
import { type ImportChoices, type Outline, writeSystem } from './write/index.ts'

/** A valid system that results from an import. */
interface ImportedSystem {
  readonly text: string
  readonly summary: string
  readonly evidence?: TraceEvidence
  /** What the user must still supply, apart from the guessed values. */
  readonly missing: readonly string[]
  /** Assumptions, approximations, and calls that were left out. */
  readonly notices: readonly string[]
  /** Parts of the input that have no effect. */
  readonly ignored: readonly string[]
}

/** The result of an import. Even a failure can list the services or configuration entries for the user to pick from. */
export type ImportOutcome = (ImportedSystem | ImportFailure) & {
  readonly outline?: Outline
  readonly names?: readonly string[] | undefined
}

interface BuildOptions {
  /** The valid system to merge into. */
  readonly current?: string | undefined
  readonly choices?: ImportChoices
  /** The title of a new system whose sources declare none. */
  readonly name?: string | undefined
}

/** Real inputs cause fewer notices. The limit only bounds the length of the preview. */
export const NOTICE_LIMIT: NoticeLimit = { max: 200, describeOmitted: (count) => `${count} more notices.` }

const GUESSED_USE_NOTICE =
  'Use of calls: the import guesses that every request makes each call, and fails if the call fails. ' +
  'Set “probability” on a call that only some requests make, and “optional” on one that they can do without.'

const count = (amount: number, noun: string): string => `${amount} ${noun}${amount === 1 ? '' : 's'}`

function summarize(spec: SystemSpec): string {
  const { queues, services, traffic } = spec
  const parts = [
    count(services.length, 'service'),
    count(services.flatMap(callsOf).length, 'call'),
    ...(queues ? [count(queues.length, 'queue')] : []),
  ]
  return `The system will have ${parts.join(', ')} and ${count(traffic.length, 'traffic source')}.`
}

/** Merges graphs, in ascending order of precedence, into a valid system. Never throws. */
export function buildSystem(
  graphs: readonly ImportedGraph[],
  { choices = {}, current, name }: BuildOptions,
): ImportOutcome {
  const { evidence, notices, outline, text: whole } = writeSystem(graphs, current, choices, name)
  const parsed = parseSystem(whole)
  const text = parsed.spec ? applyRemovals(whole, parsed.spec, choices) : whole
  const { diagnostics, spec } = text === whole ? parsed : parseSystem(text)
  if (!spec) return { failed: diagnostics[0]!.message, outline }
  const declaresCalls = (graph: ImportedGraph): boolean =>
    graph.calls.some(({ isAssumed, isOffered }) => !isAssumed && !isOffered)
  const hadCalls = current !== undefined && parseSystem(current).spec!.services.flatMap(callsOf).length > 0
  const missing = graphs.flatMap((graph) => {
    const hasOtherCalls = hadCalls || graphs.some((other) => other !== graph && declaresCalls(other))
    return graph.missing.filter((item) => !(hasOtherCalls && item.startsWith('Calls:')))
  })
  const lacksPools = spec.traffic.some(({ observed }) => observed) && !spec.services.some(({ pools }) => pools)
  if (lacksPools && !missing.includes(MISSING_POOLS_NOTICE)) missing.push(MISSING_POOLS_NOTICE)
  const isUnbounded =
    graphs.some(({ calls }) => calls.length > 0) &&
    spec.services.flatMap(callsOf).some(({ call }) => call.timeout === 0)
  const isUseGuessed = spec.services.flatMap(callsOf).some(({ call }) => call.guessed?.includes('probability'))
  return {
    text: fitGuesses(text, spec),
    summary: [...describeLowCoverage(spec), summarize(spec)].join(' '),
    outline,
    evidence,
    missing: [
      ...missing,
      ...noticeIf(isUnbounded, 'Timeouts and retries: a call has none unless a file gave them.'),
      ...noticeIf(isUseGuessed, GUESSED_USE_NOTICE),
    ],
    notices: [
      ...capNotices(
        graphs.flatMap((graph) => graph.notices),
        NOTICE_LIMIT,
      ),
      ...capNotices(notices, NOTICE_LIMIT),
    ],
    ignored: capNotices(
      graphs.flatMap(({ ignored }) => ignored),
      NOTICE_LIMIT,
    ),
  }
}

/** Imports traces, manifests, Compose files and diagrams as one system. Never throws. */
export async function importSystem(
  files: readonly SourceFile[],
  options: BuildOptions & ReadOptions = {},
): Promise<ImportOutcome> {
  const read = await readSourceFiles(files, options)
  return 'failed' in read ? read : buildSystem(read.graphs, options)
}
