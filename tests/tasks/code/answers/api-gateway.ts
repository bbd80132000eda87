/** Uses neither given class: GCRA limits, two random choices, and ejection without probes. */
const alternative = `export class Gateway {
  due = {}

  constructor(private config) {
    this.pool = Array.from({ length: config.backends }, createBackend)
  }

  take(key, rate, burst, now) {
    const due = Math.max(this.due[key] ?? now, now) + 1000 / rate
    if (due - now > (burst * 1000) / rate) return false
    this.due[key] = due
    return true
  }

  admit({ user, scope, token }, now) {
    const c = this.config
    if (!token || !token.verified || now > token.expiresAt) return 'unauthenticated'
    if (!token.scopes.includes(scope)) return 'forbidden'
    if (!this.take(user, c.userRate, c.userBurst, now)) return 'user-limit'
    if (!this.take('*', c.globalRate, c.globalBurst, now)) return 'global-limit'
    return 'allow'
  }

  route(id, now) {
    const usable = this.pool.filter((each) => each.ejectedUntil <= now)
    const [a, b = a] = [draw(usable), draw(usable)]
    if (!a) return undefined
    const chosen = a.open.size <= b.open.size ? a : b
    chosen.open.add(id)
    return this.pool.indexOf(chosen)
  }

  record(id, index, result, now) {
    const backend = this.pool[index]
    backend.open.delete(id)
    backend.failures = result === 'failure' ? backend.failures + 1 : 0
    if (backend.failures >= this.config.failureThreshold) backend.ejectedUntil = now + this.config.recoveryTimeout
  }

  states() { return [] }
}
const createBackend = () => ({ open: new Set(), failures: 0, ejectedUntil: 0 })
const draw = (list) => list.splice(Math.floor(Math.random() * list.length), 1)[0]
`

export const answers = { alternative }
