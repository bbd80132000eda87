/** A limiter whose decisions depend on module state, a closure, `Math.random`, transcendental functions and the clock. */
export const statefulLimiter = `
let calls = 0
const next = ((state) => () => (state = Math.sin(state * 1e6 + Math.exp(state)) * Math.pow(1.1, Math.log(calls))))(0.5)
export class TokenBucket {
  private readonly seen: number[] = []
  constructor(private readonly config: { capacity: number }) {}
  allow(key: string, now: number): boolean {
    calls += 1
    if (calls % 50 === 1) console.log('call', calls, key)
    this.seen.push(Date.now() % 7)
    return next() + Math.random() + this.seen[calls >> 1] / 7 > 10 / this.config.capacity
  }
}`
