/** Never clears an expired lease, and keeps it valid at the exact time of its expiry. */
const alternative = `export class Lock {
  owner = ''
  token = 0
  until = -1
  constructor(private config) {}
  acquire(owner, now) {
    if (now <= this.until) return undefined
    this.owner = owner
    this.until = now + this.config.ttl
    return { token: ++this.token }
  }
  isHolder(owner, token, now) {
    return owner === this.owner && now <= this.until
  }
  extend(owner, token, now) {
    if (!this.isHolder(owner, token, now)) return false
    this.until = this.config.ttl + now
    return true
  }
  release(owner) {
    if (owner === this.owner) this.until = -1
  }
}`

/** Sweeps a map before every operation, and takes its tokens from the clock unless that has stood still. */
const sweeping = `export class Lock {
  #seen = new Map()
  constructor({ ttl }) { this.ttl = ttl }
  #live(now) {
    for (const [owner, at] of this.#seen) if (now - at >= this.ttl) this.#seen.delete(owner)
    return this.#seen
  }
  acquire(owner, now) {
    if (this.#live(now).size > 0) return
    this.#seen.set(owner, now)
    this.last = Math.max((this.last ?? 0) + 1, 1e12 + Math.ceil(now * 1000))
    return { token: this.last }
  }
  isHolder(owner, _, now) { return this.#live(now).has(owner) }
  extend(owner, _, now) { return this.#live(now).has(owner) && Boolean(this.#seen.set(owner, now)) }
  release(owner) { return this.#seen.delete(owner) }
}`

/** Keeps its TTL in a closure, and grants a repeated request of the holder. */
const closure = `export class Lock {
  #lease = null
  #tokens = 0
  constructor({ ttl }) { this.endOf = (now) => now + ttl }
  #current(now) { return this.#lease && this.#lease.end > now ? this.#lease : null }
  acquire(owner, now) {
    const lease = this.#current(now)
    if (lease) return lease.owner === owner ? { token: lease.token } : undefined
    this.#tokens += 2
    this.#lease = { owner, token: this.#tokens, end: this.endOf(now) }
    return { token: this.#tokens }
  }
  isHolder(owner, token, now) { return this.#current(now)?.token === token }
  extend(owner, token, now) {
    const isValid = this.isHolder(owner, token, now)
    if (isValid) this.#lease.end = this.endOf(now)
    return isValid
  }
  release(owner) {
    if (this.#lease?.owner === owner) this.#lease = null
  }
}`

/** Identifies a lease by its token alone. */
const byToken = alternative.replace('return owner === this.owner', 'return token === this.token')

export const answers = { alternative, sweeping, closure, byToken }
