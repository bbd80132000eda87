/** Refreshes ahead of the expiry, and pauses for a fixed time after a failure. */
const alternative = `export class RefreshPolicy {
  next = {}
  constructor(private config) {}
  read(key, expiresAt = -Infinity, now) {
    const { queryTime, grace } = this.config
    if (now < expiresAt - queryTime) return 'serve'
    if (now < this.next[key]) return now < expiresAt + grace ? 'serve' : 'wait'
    this.next[key] = now + 5 * queryTime
    return 'refresh'
  }
  onRefreshEnd(key, succeeded, now) {
    this.next[key] = succeeded ? now : now + 500
  }
}`

/** XFetch, with a rate limit per key instead of a lock that is released. */
const probabilistic = `export class RefreshPolicy {
  started = new Map()
  constructor({ queryTime, grace }) { this.cost = queryTime; this.grace = grace }
  read(key, expiresAt, now) {
    const isDue = expiresAt === undefined || now - this.cost * Math.log(Math.random()) >= expiresAt
    if (isDue && !(now - this.started.get(key) < 1.6 * this.cost)) {
      this.started.set(key, now)
      return 'refresh'
    }
    return now <= expiresAt + this.grace ? 'serve' : 'wait'
  }
  onRefreshEnd() {}
}`

export const answers = { alternative, probabilistic }
