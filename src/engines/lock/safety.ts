import type { Millis } from '../../base/units.ts'

/**
 * The safety violations of a lock:
 * - `secondHolder`: the lock was granted before the previous grant ended.
 * - `tokenNotHigher`: a token did not exceed the previous one.
 * - `staleWrite`: a write was accepted after a later holder had started working.
 * - `tokenWentBack`: fenced storage accepted a lower token than before.
 */
export type ViolationKind = 'secondHolder' | 'tokenNotHigher' | 'staleWrite' | 'tokenWentBack'

/** A safety violation, with the offending client and the actual holder. */
export interface LockViolation {
  readonly kind: ViolationKind
  readonly resource: number
  readonly at: Millis
  readonly client: number
  readonly token: number
  /** The write's sequence number, starting at 1, or 0 if no write was involved. */
  readonly write: number
  /** The actual holder, or 0. For a write, this is the latest holder that had started working. */
  readonly holder: number
  readonly holderToken: number
}

interface Grant {
  readonly owner: number
  readonly client: number
  readonly token: number
  /** Orders the grants of a resource, even if the service issues no tokens. */
  readonly serial: number
  entered: boolean
  ended: boolean
}

interface ResourceHistory {
  /** Recent grants, oldest first. */
  readonly grants: Grant[]
  serials: number
  /** Number of grants that have not ended. */
  open: number
  /** The serial of the latest grant whose holder has started working. */
  entered: number
  enteredBy: number
  enteredToken: number
  highestAccepted: number
}

/** The number of grants retained per resource. An unknown grant is treated as older than all of them. */
const MAX_GRANTS = 64

/**
 * An observer that checks lock safety independently of the service and storage. Callers report grants, their ends, the
 * start of work and writes in the order they actually happen.
 */
export interface LockSafetyChecker {
  readonly histories: ResourceHistory[]
  readonly first: LockViolation[]
  readonly counts: Record<ViolationKind, number>
  grants: number
  writes: number
  accepted: number
  rejected: number
  /** Writes accepted after their grant ended, whether or not another client held the lock. */
  late: number
}

export const createLockSafetyChecker = (resources: number): LockSafetyChecker => ({
  histories: Array.from({ length: resources }, createHistory),
  first: [],
  counts: { secondHolder: 0, tokenNotHigher: 0, staleWrite: 0, tokenWentBack: 0 },
  grants: 0,
  writes: 0,
  accepted: 0,
  rejected: 0,
  late: 0,
})

const createHistory = (): ResourceHistory => ({
  grants: [],
  serials: 0,
  open: 0,
  entered: 0,
  enteredBy: 0,
  enteredToken: 0,
  highestAccepted: 0,
})

const historyOf = (checker: LockSafetyChecker, resource: number): ResourceHistory => {
  const history = checker.histories[resource]
  if (!history) throw new Error(`resource ${resource} is not tracked by the safety checker`)
  return history
}

/**
 * Finds a grant by owner ID and token. The owner ID alone is ambiguous, because a delayed request can acquire the lock
 * again without the client knowing.
 */
const grantOf = (history: ResourceHistory, owner: number, token: number): Grant | undefined =>
  history.grants.findLast((grant) => grant.owner === owner && grant.token === token)

/** Returns the latest grant that has not ended. */
const holderOf = (history: ResourceHistory): Grant | undefined =>
  history.open > 0 ? history.grants.findLast((grant) => !grant.ended) : undefined

function recordViolation(checker: LockSafetyChecker, violation: LockViolation): void {
  checker.counts[violation.kind] += 1
  if (checker.first.length === 0) checker.first.push(violation)
}

/** Counts safety violations of all kinds. */
export const countViolations = ({ counts }: LockSafetyChecker): number =>
  counts.secondHolder + counts.tokenNotHigher + counts.staleWrite + counts.tokenWentBack

/** Records a grant and checks mutual exclusion and token order. `token` is 0 if the service issues none. */
export function recordGrant(
  checker: LockSafetyChecker,
  resource: number,
  client: number,
  owner: number,
  token: number,
  at: Millis,
): void {
  const history = historyOf(checker, resource)
  const holder = holderOf(history)
  const before = history.grants.at(-1)
  const details = { resource, at, client, token, write: 0 }
  if (holder) {
    recordViolation(checker, { ...details, kind: 'secondHolder', holder: holder.client, holderToken: holder.token })
  }
  if (token > 0 && before && token <= before.token) {
    recordViolation(checker, { ...details, kind: 'tokenNotHigher', holder: before.client, holderToken: before.token })
  }
  history.serials += 1
  history.open += 1
  checker.grants += 1
  history.grants.push({ owner, client, token, serial: history.serials, entered: false, ended: false })
  if (history.grants.length > MAX_GRANTS) history.grants.shift()
}

/** Records that a holder has started working. From now on, writes by earlier holders are stale. */
export function recordWorkStart(checker: LockSafetyChecker, resource: number, owner: number, token: number): void {
  const history = historyOf(checker, resource)
  const grant = grantOf(history, owner, token)
  if (!grant || grant.entered) return
  grant.entered = true
  if (grant.serial < history.entered) return
  history.entered = grant.serial
  history.enteredBy = grant.client
  history.enteredToken = grant.token
}

/** Records that a grant was released, expired or was lost in a restart. */
export function recordGrantEnd(checker: LockSafetyChecker, resource: number, owner: number): void {
  const history = historyOf(checker, resource)
  const grant = history.grants.findLast((other) => other.owner === owner)
  if (!grant || grant.ended) return
  grant.ended = true
  history.open -= 1
}

/** Records a write and returns true if it caused no violation. `fenced` means that the storage checks tokens. */
export function recordWrite(
  checker: LockSafetyChecker,
  resource: number,
  client: number,
  owner: number,
  token: number,
  accepted: boolean,
  fenced: boolean,
  at: Millis,
): boolean {
  const history = historyOf(checker, resource)
  const before = countViolations(checker)
  checker.writes += 1
  if (!accepted) {
    checker.rejected += 1
    return true
  }
  checker.accepted += 1
  const grant = grantOf(history, owner, token)
  if (!grant || grant.ended) checker.late += 1
  const details = { resource, at, client, token, write: checker.writes }
  const held = { holder: history.enteredBy, holderToken: history.enteredToken }
  if ((grant?.serial ?? 0) < history.entered) recordViolation(checker, { ...details, ...held, kind: 'staleWrite' })
  if (fenced && token < history.highestAccepted)
    recordViolation(checker, { ...details, ...held, kind: 'tokenWentBack' })
  if (token > history.highestAccepted) history.highestAccepted = token
  return countViolations(checker) === before
}
