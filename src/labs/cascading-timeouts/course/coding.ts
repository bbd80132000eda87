import { metric } from '../../../contract/declare.ts'
import type { CodingTask } from '../../../course/model/coding-task.ts'
import { MAX_ATTEMPTS } from '../design/code.ts'
import reference from '../design/reference.ts?raw'
import type { ChainWorld } from '../model/world.ts'
import type { params } from '../params/index.ts'
import { rules } from './coding-rules.ts'

const skeleton = `// Users call A, A calls B, and B calls C. Each service has a
// queue, workers and its own instance of your class. A timeout
// cancels no work. All times are in milliseconds.
export interface Config {
  /** What this service needs to respond, including the later
   *  services and the network, if nothing queues or fails. */
  normalTime: number
  /** The services after this one: 2 at A, 1 at B, 0 at C. */
  hops: number
}

/** A call that this service has received. */
interface Call {
  service: string
  /** The time until its caller times out. Negative after that. */
  timeLeft: number
  /** The current attempt to call the next service, from 1. */
  attempt: number
}

export class CallPolicy {
  private readonly config: Config

  constructor(config: Config) {
    this.config = config
  }

  /** A worker of A, B or C is free. False rejects the call. */
  shouldStart(call: Call, now: number): boolean {
    return true
  }

  /**
   * A or B has worked for 10 ms and calls the next service.
   * Returns this attempt's timeout, or 0 or less to give up.
   */
  timeout(call: Call, now: number): number {
    return 5000
  }

  /**
   * The attempt failed with 'error', 'timeout' or 'rejected'.
   * Returns the backoff before a retry, or undefined to give up.
   * A service makes at most ${MAX_ATTEMPTS} attempts for one call.
   */
  onFailure(call: Call, reason: string, now: number) {
    return undefined
  }

  /** The attempt succeeded. */
  onSuccess(call: Call, latency: number, now: number) {}
}
`

export const codingTask: CodingTask<typeof params, ChainWorld> = {
  kind: 'code',
  key: 'code',
  difficulty: 'hard',
  title: 'Call policy',
  problem:
    'A calls B, and B calls C. Write the **call policy** that sets each timeout, and decides when to retry or give up. ' +
    'It must suit any C that takes from 100 ms to 4 s, however long users wait. The skeleton always waits 5 s and ' +
    'never retries. Its first lines describe the chain.',
  starter: { design: skeleton },
  scenario: { preset: 'document', keepActs: false },
  speed: 2,
  requirements: rules,
  hints: [
    'Never wait longer than call.timeLeft, and start no call that has less time left than it normally needs.',
    'A lost call gets no response. Limit each attempt to a few times normalTime, so that a retry still fits.',
    'Immediate retries all meet the same error. Double the backoff with each attempt, and give up if it would pass the deadline.',
    'Keep a retry budget of about 20 tokens. A retry takes one, and a success returns a fraction of one, up to that maximum.',
  ],
  hintsFor: {
    chain: [2],
    deadline: [1, 3],
    stacking: [1],
    error: [3],
    loss: [2],
    outage: [4],
    overload: [1, 4],
    again: [4],
  },
  reference: { design: reference },
  explanation:
    'Each service passes its deadline on and rejects calls that cannot finish, so C works only for callers that still wait. ' +
    'A timeout per attempt leaves time to repeat a lost call. Backoff carries retries past a brief error. In a long outage, ' +
    'the retry budget runs out, because only successes refill it.',
  screen: {
    metrics: [
      metric('Succeeded', 'answered', 'of {offered}', { tone: 'fine' }),
      metric('Wasted work', 'wasted', 'of C’s time', { none: 'C has finished no calls' }),
    ],
    chart: 'users',
  },
}
