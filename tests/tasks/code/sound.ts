import type { SoundMutants } from '../mutant.ts'

const INSTANT = 'The task accepts either result at the exact instant of a deadline.'
const OVERWRITTEN = 'The initial value is replaced, or is in the past, before it can change a result.'
const UNCALLED = 'It changes only a feature of the solution that the task does not ask for.'
const TIE = 'A project judges outcomes, so a tie or an exact threshold may go either way.'

/** The mutants of each lab's coding task that are still correct. The reasons are model-labelled. */
export const soundCode: Readonly<Record<string, SoundMutants>> = {
  'circuit-breaker': {
    'Permits only have to differ.': [/^(generation|next): .* = 1$/, /⇒ this\.generation (-= 1|\+= 10)$/],
    [OVERWRITTEN]: [/^(since|probes|successes): .* = 1$/],
    [UNCALLED]: [/'forced-open'\) return undefined ⇒( if \(false\).*)?$/],
    [INSTANT]: [/⇒ if \(now <= retryAt\)/, /⇒ .* >= this\.c\.recoveryTimeout/],
    'Probes are counted only while half-open, and that count starts at 0.': [/⇒ if \(true\) this\.probes -= 1/],
    'An open breaker has issued no permit, so only half-open remains.': [/⇒ else if \(true\) this\.recordProbe/],
  },
  'rate-limiting': {
    'Every call passes its cost.': [/⇒ allow\(.*cost = 1?0\)/],
    'The tolerance already admits an exact number of tokens.': [/⇒ .*EPSILON > cost/],
  },
  'distributed-lock': {
    'Tokens only have to rise.': [/^(lastToken|token): .* = 1$/, /⇒ this\.lastToken \+= 10$/],
    [UNCALLED]: [/(notify|waiters|deadline).* ⇒/],
    [INSTANT]: [/⇒ .*now > this\.lease\.expiresAt/, /⇒ .*now < this\.until/],
    'Releasing an expired lease frees a lock that is free anyway.': [/^release: this\.expire\(now\) ⇒$/],
  },
  backpressure: {
    [UNCALLED]: [/version.* ⇒/, /^update: if \(state === this\.state\) return ⇒( if \(false\) return)?$/],
  },
  autoscaling: {
    [OVERWRITTEN]: [/^(lastAction|cooldown|blockedUntil): .* = 1$/],
    [UNCALLED]: [/return this\.clamp\(current\) ⇒( if \(false\).*)?$/],
    [INSTANT]: [
      /⇒ .*lastAction < this\.cooldown/,
      /⇒ if \(now <= this\.blockedUntil/,
      /⇒ return this\.cooldown (>= 0|> 1) /,
    ],
    'The two counts differ at this point.': [/⇒ .*(desired|next) >= current \?/],
  },
  'api-gateway': {
    [TIE]: [/⇒ .*(expiresAt < now|now >= token|due - now >= |ejectedUntil < now|size < b)/],
    'Only the differences between the counts matter.': [/⇒ inFlight: 1,$/],
    'It leaks memory, but makes the same decisions.': [/permits\.delete\(id\) ⇒$/],
    'Ejecting one failure earlier or later stays within both limits.': [/⇒ .*(failures \+ 1 : 1$|failures > this)/],
  },
  'deployment-controller': {
    [TIE]: [/⇒ .*(> STEP_TIME|>= (config\.)?progressDeadline|errors >=$|> SAMPLE|>= errorLimit|<= BAKE_TIME)/],
  },
  'traffic-shaper': {
    [OVERWRITTEN]: [/^(round|refilledAt|due): .* = 1$/],
    [TIE]: [
      /⇒ .*(served <= a|>= MAX_WAIT|tokens <= bytes|priorityAt < now|>= this\.config\.burst|early >= 0|< SPARSE)/,
    ],
    'The timing or the queue limit differs by at most two packets.': [
      /⇒ .*(bytes \+ this\.tokens|early > 1|bytes - packet)/,
    ],
    'It drops packets in batches, but keeps the stated shares, delays and throughput.': [
      /⇒ .*drop: flow\.packets\.pop/,
      /^dequeue: flow\.bytes -= packet\.bytes ⇒/,
    ],
  },
  'thundering-herd': {
    [INSTANT]: [/⇒ .*(staleFor|now) <= /, /⇒ if \(staleFor < 1\)/],
  },
  'cascading-timeouts': {
    [INSTANT]: [
      /⇒ return (call\.)?timeLeft >=? (this\.config\.normalTime|200 \? 200 : undefined)$/,
      /⇒ .*backoff <= this/,
    ],
    'The backoff still ends before the deadline, and the next service rejects a retry that cannot finish.': [
      /⇒ .*backoff < this\.config\.hops/,
    ],
    'The limit on retries changes, but still covers a brief error and still ends them in an outage.': [
      /⇒ if \(this\.(tokens (<= 1|< 1?0)|failures >= 15)\)/,
      /failures = 0 ⇒ .*failures = 1$/,
    ],
  },
  'split-brain': {
    'The two terms differ at this point.': [/⇒ .*lastLogTerm >= voter/],
    'Half of an even cluster still shares a node with every majority of voters.': [
      /⇒ .*(replicas >= this|missing <= entry)/,
    ],
  },
  gossip: { [INSTANT]: [/⇒ .* >= this\.config\.suspicionTimeout/] },
  'health-checks': { [UNCALLED]: [/^runs: /, /this\.running = undefined ⇒$/] },
}
