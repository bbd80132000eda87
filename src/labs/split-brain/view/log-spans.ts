import { entryRow, oldest } from '../../../base/circular-log.ts'
import { commandAt, termAt } from '../../../engines/raft/log.ts'
import type { RaftNode } from '../../../engines/raft/node.ts'
import { commandState } from '../model/ledger.ts'
import { type ClusterWorld, findLeaders } from '../model/world.ts'

/** A log entry. A committed entry is at `risk` if the newest leader lacks it. */
export interface EntryViewData {
  readonly index: number
  readonly term: number
  readonly state: 'confirmed' | 'open' | 'risk'
}

/** Consecutive log entries with the same term and state, starting at `index`. */
export interface LogSpan {
  readonly index: number
  readonly term: number
  readonly state: EntryViewData['state'] | 'lost'
  length: number
}

/** Returns a node's log entries after index `after`, as far as it retains them. */
export function readEntries(
  world: ClusterWorld,
  { commitIndex, log, term }: RaftNode,
  after: number,
): readonly EntryViewData[] {
  const newest = findLeaders(world).find((leader) => leader.term >= term)?.log ?? log
  const first = Math.max(log.base, after) + 1
  return Array.from({ length: log.last - first + 1 }, (_, offset) => {
    const index = first + offset
    const decision = commandAt(log, index)
    const confirmed = index <= commitIndex && commandState(world.ledger, decision) !== 'fenced'
    const differs = index > newest.base && commandAt(newest, index) !== decision
    return { index, term: termAt(log, index), state: confirmed ? (differs ? 'risk' : 'confirmed') : 'open' }
  })
}

/** Merges neighbouring entries with the same term and state. */
export function mergeEntries(entries: readonly Omit<LogSpan, 'length'>[]): readonly LogSpan[] {
  const spans: LogSpan[] = []
  for (const { index, state, term } of entries) {
    const last = spans.at(-1)
    if (last?.state === state && last.term === term && last.index + last.length === index) last.length += 1
    else spans.push({ index, state, term, length: 1 })
  }
  return spans
}

/** Returns the log positions after index `after` at which committed writes were overwritten. */
export function readLostSpans({ ledger }: ClusterWorld, after: number): readonly LogSpan[] {
  const { commands, population } = ledger
  if (population.lost === 0) return []
  const indexes = new Set<number>()
  for (let entry = oldest(commands); entry < commands.total; entry += 1) {
    const index = commands.index[entryRow(commands, entry)]!
    if (index > after && commandState(ledger, entry + 1) === 'lost') indexes.add(index)
  }
  return mergeEntries([...indexes].sort((a, b) => a - b).map((index) => ({ index, term: 0, state: 'lost' })))
}
