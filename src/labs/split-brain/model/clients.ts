import { addRow, removeRow } from '../../../base/table.ts'
import { nodeLetter } from '../../../base/units.ts'
import type { TrackedStop } from '../../../contract/play.ts'
import { isLeader, NO_NODE, type RaftEffects, type RaftNode } from '../../../engines/raft/node.ts'
import { canPropose, canServeRead, propose, sendHeartbeats } from '../../../engines/raft/raft.ts'
import { recordActivity } from '../../../kits/activity-log.ts'
import { monotonicTime } from '../../../kits/clocks.ts'
import { recordLatency } from '../../../kits/latencies.ts'
import { canConnect, isInMinority } from '../../../kits/network.ts'
import { sendMessage, UNTRACED } from '../../../kits/replicas/nodes.ts'
import { traceMessage } from '../../../kits/tracing.ts'
import { recordStop, startTracking } from '../../../kits/tracking.ts'
import type { Tone } from '../../../machine/part.ts'
import { partRegistry } from '../diagrams/parts.ts'
import { PARTITION_SIDE_COUNT } from '../params.ts'
import { isMissingCommit, recordProposal } from './ledger.ts'
import { outcomes, traced } from './message-kinds.ts'
import { deferIfStalled, remainingStall, writeToDisk } from './stalls.ts'
import type { ClusterContext, ClusterWorld, OutcomeCounts, RequestHandle } from './world.ts'

/** The simulation state and Raft callbacks for the current event. */
export interface StepContext extends RaftEffects {
  readonly world: ClusterWorld
  readonly ctx: ClusterContext
}

const parts = partRegistry.parts.request
const MAX_QUEUED = 100

const isOpen = ({ requests }: ClusterWorld, { generation, row }: RequestHandle): boolean =>
  requests.generation[row] === generation

/** Records a sequence diagram message if the node is on the selected side of the partition. */
export function recordMessage({ ctx, world }: StepContext, message: number, node: number, waited = 0): void {
  const { watched } = ctx.params
  if (watched === 'all' || isInMinority(world.replicas.network, node) === (watched === 'minority'))
    ctx.recordPart(message, node, waited)
}

const writeOutcomes: Partial<Record<keyof OutcomeCounts, readonly [text: string, tone: Tone]>> = {
  decided: ['was committed by a write quorum', 'fine'],
  refused: ['was rejected', 'refused'],
  unanswered: ['timed out without a commit', 'failed'],
  queued: ['was queued for the next leader', 'caution'],
}

const createStop = ({ ctx, world }: StepContext, message: number, node: number, text: string): TrackedStop => ({
  at: ctx.now,
  object: `node-${nodeLetter(node)}`,
  parts: ctx.params.watched === 'all' ? [message] : [],
  staysIn: world.nodes.filter(({ id }) => id === node).map(({ role }) => role),
  text,
})

/** Generates a request at a random node, which forwards it to its known leader. A tracked one is a write. */
export function handleArrival(step: StepContext, isTracked = false): void {
  const { ctx, world } = step
  const { ledger, replicas, requests } = world
  const { now, params, random } = ctx
  const write = isTracked || random.users.uniform() * (params.writeRate + params.readRate) < params.writeRate
  const node = world.nodes[random.users.below(world.nodes.length)]!
  const row = addRow(requests)
  const generation = requests.generation[row]!
  const handle = { row, generation }
  requests.minority[row] = Number(isInMinority(replicas.network, node.id))
  requests.write[row] = Number(write)
  requests.node[row] = node.id
  requests.at[row] = now
  requests.taken[row] = 0
  requests.newest[row] = ledger.newest
  requests.rival[row] = ledger.rival
  world[write ? 'writes' : 'reads'].asked += 1
  traceMessage(replicas.messages, node.id, node.id, write ? traced.write : traced.read, now)
  recordMessage(step, parts.asks, node.id)
  if (isTracked)
    startTracking(world.tracked, row, createStop(step, parts.asks, node.id, `arrived at ${nodeLetter(node.id)}`))
  if (node.role === 'down') completeRequest(step, handle, 'refused')
  else if (!write && params.reads === 'any') read(step, handle, node)
  else routeRequest(step, handle, node)
  if (isOpen(world, handle)) ctx.after(params.patience, { type: 'timeout', row, generation })
}

/** Forwards a request from the node that received it to that node's leader, or handles it there. */
export function routeRequest(step: StepContext, { generation, row }: RequestHandle, node: RaftNode): void {
  const { ctx, world } = step
  if (node.role === 'down' || !isOpen(world, { row, generation })) return
  if (deferIfStalled(world, node.id, { type: 'resumed', to: node.id, row, generation }, ctx)) return
  const event = { type: 'forwarded', to: node.leader, row, generation } as const
  if (isLeader(node) || node.leader === NO_NODE) serveRequest(step, event, node)
  else sendMessage(world.replicas, ctx, event, node.id, node.leader, UNTRACED, ctx.random.network)
}

/** Handles a request at its final node by serving, proposing, queuing or rejecting it. */
export function serveRequest(step: StepContext, { generation, row }: RequestHandle, node: RaftNode): void {
  const { ctx, world } = step
  const { requests } = world
  const handle = { row, generation, since: monotonicTime(world.replicas.clocks, node.id, ctx.now) }
  if (!isOpen(world, handle) || requests.taken[row] || node.role === 'down') return
  requests.taken[row] = 1
  if (!requests.write[row]) {
    world.waiting[node.id]!.push(handle)
    if (isLeader(node) && ctx.params.reads === 'confirmed') sendHeartbeats(node, handle.since, step)
    servePendingReads(step, node)
  } else if (canPropose(node)) append(step, handle, node)
  else if (ctx.params.minority === 'wait' && !isLeader(node)) waitForLeader(step, handle, node)
  else {
    const queue = world.queued[node.id]!
    const canQueue = ctx.params.minority === 'queue' && queue.length < MAX_QUEUED
    if (canQueue) queue.push(node.log.last + queue.length + 1)
    completeRequest(step, handle, canQueue ? 'queued' : 'refused')
  }
}

function waitForLeader({ world }: StepContext, { generation, row }: RequestHandle, node: RaftNode): void {
  const blocked = world.blocked[node.id]!
  while (blocked.length > 0 && !isOpen(world, blocked[0]!)) blocked.shift()
  blocked.push({ generation, row })
}

/** Serves or forwards a node's blocked requests once it has a leader. A crash discards them. */
export function resumeBlockedRequests(step: StepContext, node: RaftNode): void {
  const { ctx, world } = step
  if (node.leader === NO_NODE && node.role !== 'down') return
  for (const handle of world.blocked[node.id]!.splice(0)) {
    if (node.role === 'down' || !isOpen(world, handle)) continue
    world.requests.taken[handle.row] = 0
    const event = { type: 'forwarded', to: node.leader, ...handle } as const
    if (isLeader(node)) serveRequest(step, handle, node)
    else sendMessage(world.replicas, ctx, event, node.id, node.leader, UNTRACED, ctx.random.network)
  }
}

function append(step: StepContext, { generation, row }: RequestHandle, leader: RaftNode): void {
  recordMessage(step, parts.appends, leader.id)
  const { ctx, world } = step
  if (world.tracked.id === row && isOpen(world, { generation, row }))
    recordStop(
      world.tracked,
      createStop(step, parts.appends, leader.id, `was appended by leader ${nodeLetter(leader.id)}`),
    )
  propose(leader, recordProposal(world.ledger, leader, row, generation), world.config, step)
  writeToDisk(world, leader.id, ctx)
}

/** Completes a node's pending reads in order, stopping at the first that must still wait. */
export function servePendingReads(step: StepContext, node: RaftNode): void {
  const { ctx, world } = step
  const { electionTimeout, leaseShare, minority, reads } = ctx.params
  const waiting = world.waiting[node.id]!
  const clock = monotonicTime(world.replicas.clocks, node.id, ctx.now)
  for (; waiting.length > 0; waiting.shift()) {
    const handle = waiting[0]!
    if (!isOpen(world, handle) || node.role === 'down') continue
    if (reads === 'any' || canServeRead(node, reads, handle.since, clock, leaseShare * electionTimeout))
      read(step, handle, node)
    else if (isLeader(node)) return
    else if (minority === 'stale') read(step, handle, node)
    else if (minority === 'wait') waitForLeader(step, handle, node)
    else completeRequest(step, handle, 'refused')
  }
}

function read(step: StepContext, handle: RequestHandle, node: RaftNode): void {
  const { counts, ledger, requests } = step.world
  const { row } = handle
  const stale =
    isMissingCommit(ledger, node.id, requests.newest[row]!) || isMissingCommit(ledger, node.id, requests.rival[row]!)
  if (stale && isLeader(node) && step.ctx.params.reads === 'confirmed') counts.staleConfirmed += 1
  completeRequest(step, handle, stale ? 'stale' : 'fresh')
}

/** Forwards a node's queued writes to its leader if reachable. Their clients are no longer waiting. */
export function proposeQueuedWrites(step: StepContext, node: RaftNode): void {
  const { counts, nodes, queued, replicas } = step.world
  const leader = nodes[node.leader]
  if (!leader || node.role === 'down' || !canConnect(replicas.network, node.id, leader.id)) return
  if (remainingStall(step.world, leader.id, step.ctx.now) > 0) return
  while (queued[node.id]!.length > 0 && canPropose(leader)) {
    if (queued[node.id]!.shift() !== leader.log.last + 1) counts.changed += 1
    append(step, { row: 0, generation: -1 }, leader)
  }
}

/** Records a request's outcome, unless it has already completed. */
export function completeRequest(step: StepContext, handle: RequestHandle, outcome: keyof OutcomeCounts): void {
  const { ctx, world } = step
  if (!isOpen(world, handle)) return
  const { requests } = world
  const { now } = ctx
  const { row } = handle
  const side = world.replicas.network.side[requests.node[row]!]!
  world[requests.write[row] ? 'writes' : 'reads'][outcome] += 1
  if (outcome === 'unanswered' || outcome === 'refused') world.failedAt[outcome] = now
  recordActivity(world.passing, outcomes.indexOf(outcome) * PARTITION_SIDE_COUNT + side, now)
  if (outcome === 'decided') {
    recordLatency(world.writeTimes, now, now - requests.at[row]!)
    world.counts.minority += requests.minority[row]!
  } else if (outcome === 'fresh' || outcome === 'stale') recordLatency(world.readTimes, now, now - requests.at[row]!)
  recordMessage(step, parts[outcome], requests.node[row]!, now - requests.at[row]!)
  if (world.tracked.id === row) {
    const [text, tone] = writeOutcomes[outcome]!
    recordStop(world.tracked, { ...createStop(step, parts[outcome], requests.node[row]!, text), outcome: tone })
  }
  removeRow(requests, row)
}
