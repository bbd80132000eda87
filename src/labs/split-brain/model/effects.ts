import type { EntryEdge } from '../../../engines/raft/entry-machine.ts'
import { commandAt } from '../../../engines/raft/log.ts'
import type { RoleEdge } from '../../../engines/raft/machine.ts'
import { isLeader, NO_NODE, type RaftMessage, type RaftNode } from '../../../engines/raft/node.ts'
import { checkElection } from '../../../engines/raft/safety.ts'
import { sendMessage, UNTRACED } from '../../../kits/replicas/nodes.ts'
import { setPayload } from '../../../kits/tracing.ts'
import { decideCommit, decideVote, type VoteRequest } from '../design/code.ts'
import { partRegistry } from '../diagrams/parts.ts'
import { completeRequest, recordMessage, type StepContext } from './clients.ts'
import { type LedgerObserver, recordCommit, recordOverwrite, recordSnapshot } from './ledger.ts'
import { classifyMessage, indexIn } from './message-kinds.ts'
import { type ClusterContext, type ClusterWorld, findLeaders } from './world.ts'

const { parts } = partRegistry

/** Applies the callbacks of the Raft engine and the ledger to the simulation during one event. */
export class ClusterEffects implements StepContext, LedgerObserver {
  readonly world: ClusterWorld
  readonly ctx: ClusterContext
  /** The node whose message is being handled. */
  readonly #sender: number

  constructor(world: ClusterWorld, ctx: ClusterContext, sender = NO_NODE) {
    this.#sender = sender
    this.world = world
    this.ctx = ctx
  }

  send(to: number, message: RaftMessage): void {
    const { replicas } = this.world
    const kind = classifyMessage(message)
    const event = { type: 'message', to, message } as const
    const copies = sendMessage(replicas, this.ctx, event, message.from, to, kind, this.ctx.random.network)
    if (kind !== UNTRACED) setPayload(replicas.messages, copies, message.term, indexIn(message))
  }

  onTransition(node: RaftNode, edge: RoleEdge): void {
    const { ctx, world } = this
    const detail = edge === 'outdated' ? this.#sender : node.votes.filter((vote) => vote === 1).length
    ctx.recordPart(parts.roles[edge], node.id, node.term, detail)
    if (edge === 'outdated') recordMessage(this, parts.request.deposes, node.id)
    if (edge === 'wins') {
      checkElection(world.safety, node)
      if (Number.isNaN(world.faultAt)) world.counts.needless += 1
      else world.failoverTime = ctx.now - world.faultAt
      world.faultAt = NaN
    }
    const { count: before, since, without } = world.leaders
    const leaders = findLeaders(world)
    const count = leaders.length
    if (edge === 'wins' && count > 1) world.counts.rivals += 1
    if (edge === 'outdated' && count === 0 && Number.isNaN(world.faultAt) && !world.replicas.partitioned)
      world.disruptedBy = ctx.number
    if (count === before) return
    if (count === 1) ctx.recordPart(before === 0 ? parts.leaders.elected : parts.leaders.resolved)
    else if (before === 1) ctx.recordPart(count === 0 ? parts.leaders.vacant : parts.leaders.rival)
    const shared = leaders.some((other) => other !== node && other.term === node.term)
    if (edge === 'wins' && shared) ctx.recordPart(parts.leaders.sameTerm)
    world.leaders = { count, since: ctx.now, without: without + (before === 0 ? ctx.now - since : 0) }
  }

  onCommit(node: RaftNode, from: number): void {
    const { ctx, world } = this
    recordMessage(this, isLeader(node) ? parts.request.stored : parts.request.commits, node.id)
    for (let index = Math.max(from, node.log.base) + 1; index <= node.commitIndex; index += 1) {
      recordCommit(world.ledger, node, commandAt(node.log, index), ctx.params.fencing, ctx.now, this)
    }
  }

  onOverwrite(node: RaftNode, _index: number, command: number): void {
    recordOverwrite(this.world.ledger, node, command, this)
  }

  onSnapshot(node: RaftNode, from: number): void {
    recordSnapshot(this.world.ledger, node, from, this)
  }

  decideVote(node: RaftNode, request: VoteRequest): boolean | undefined {
    return this.world.code && decideVote(this.world, node, request, this.ctx)
  }

  decideCommit(leader: RaftNode): number | undefined {
    return this.world.code && decideCommit(this.world, leader, this.ctx)
  }

  random(): number {
    return this.ctx.random.timeouts.uniform()
  }

  onEntryTransition(slot: number, edge: EntryEdge, node: RaftNode): void {
    const { generation, index, row } = this.world.ledger.commands
    this.ctx.recordPart(parts.decision[edge], node.id, index[slot]!, node.term)
    if (edge !== 'decides' && edge !== 'fences') return
    completeRequest(
      this,
      { row: row[slot]!, generation: generation[slot]! },
      edge === 'decides' ? 'decided' : 'refused',
    )
  }
}
