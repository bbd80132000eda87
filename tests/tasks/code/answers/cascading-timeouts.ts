/** Has no budget: it retries after a fixed delay, unless many attempts in a row have failed. */
const alternative = `export class CallPolicy {
  failures = 0
  constructor(private config) {}
  shouldStart({ timeLeft }) {
    return timeLeft >= this.config.normalTime
  }
  timeout({ timeLeft }) {
    return Math.min(timeLeft, 5 * this.config.normalTime)
  }
  onFailure({ timeLeft }) {
    this.failures += 1
    if (this.failures > 15) return undefined
    return timeLeft > 200 ? 200 : undefined
  }
  onSuccess() {
    this.failures = 0
  }
}`

/** Gives an attempt half of the time left, retries errors only next to C, and limits retries per second. */
const halving = `export class CallPolicy {
  retries = []
  constructor(private config) {}
  shouldStart(call) { return call.timeLeft > 1.1 * this.config.normalTime }
  timeout(call) { return call.timeLeft > 6 * this.config.normalTime ? call.timeLeft / 2 : call.timeLeft - 5 }
  onFailure(call, reason, now) {
    const backoff = reason === 'timeout' ? 0 : 350
    this.retries = this.retries.filter((time) => time > now - 1000)
    if (backoff >= call.timeLeft || this.retries.length >= 5 || (call.service === 'A' && reason !== 'timeout')) return
    this.retries.push(now)
    return backoff
  }
  onSuccess() {}
}`

export const answers = { alternative, halving }
