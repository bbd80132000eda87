import type { Correction, RunInputs } from '../../contract/correction.ts'
import type { Params } from '../../contract/param.ts'

/** Whether a parameter whose key matches is ever set to something other than `neutral`. */
const uses = (run: RunInputs<Params>, pattern: RegExp, neutral?: boolean): boolean =>
  run.ever((params) => Object.entries(params).some(([key, value]) => pattern.test(key) && value !== neutral))

/** Whether the text of the system ever matches. */
const declares = (run: RunInputs<Params>, pattern: RegExp): boolean =>
  run.ever(({ spec }) => pattern.test(String(spec)))

/** Model changes that can alter the results of older links, oldest first. */
export const corrections: readonly Correction<Params>[] = [
  {
    semantics: 2,
    description: 'Each calling replica now has its own circuit breakers, retry budgets and load balancers.',
    // Single-replica services are affected too, because a rolling update temporarily adds a second replica.
    affects: () => true,
  },
  {
    semantics: 2,
    description:
      'Requests and health probes now share a replica’s cores, cancellation frees them, and a CPU limit throttles.',
    affects: (run) => uses(run, /\.cores$/),
  },
  {
    semantics: 2,
    description: 'A service now knows a deadline only if its caller, or the traffic, sets propagateDeadline.',
    affects: (run) => uses(run, /\.propagateDeadline$/, false) || declares(run, /deadline/),
  },
  {
    semantics: 2,
    description: 'Health probes that are shed no longer count as rejected requests, and end with their process.',
    affects: (run) => uses(run, /Probe\.period$/),
  },
  {
    semantics: 2,
    description: 'The status now reflects latency and backlog, and the success rate counts overdue requests as failed.',
    affects: () => true,
  },
  {
    semantics: 3,
    description:
      'The status now counts late responses, each traffic source and queue, and stalled rollouts, and waits for evidence.',
    affects: () => true,
  },
  {
    semantics: 3,
    description: 'Calls that a health probe causes no longer publish messages.',
    affects: (run) => declares(run, /checkDependencies/) && declares(run, /publishes/),
  },
  {
    semantics: 3,
    description:
      'Callers now send their timeout to a service that sheds load by deadline or propagates it, unless they declare otherwise.',
    affects: (run) => declares(run, /\bdeadline\b/) || uses(run, /\.propagateDeadline$/, false),
  },
  {
    semantics: 3,
    description: 'Calls now wait for the connections of a pool that the server’s limit keeps below its size.',
    affects: (run) => uses(run, /\.maxConnections$/) && uses(run, /\.pools\./),
  },
  {
    semantics: 3,
    description:
      'The max-wait policy now rejects a request as soon as it has waited too long, even if no worker is free.',
    affects: (run) => uses(run, /\.loadShedding\.target$/),
  },
  {
    semantics: 4,
    description: 'Fixes are now also judged in a longer incident, on a normal day and under opposite faults.',
    // Only verdicts on changes differ. Every run replays as before.
    affects: () => false,
  },
  {
    semantics: 5,
    description:
      'A fix no longer counts if it only postpones the harm or gives up a ' +
      'timeout that a hang needs, and weak points include a stuck replica.',
    affects: () => false,
  },
  {
    semantics: 6,
    description: 'Requests that closed-loop clients never sent no longer count as failed, late or waiting.',
    affects: (run) => uses(run, /^traffic(\.\d+)?\.clients$/),
  },
  {
    semantics: 6,
    description: 'Searches now follow a run until it has settled, and offer no fix that loses more than it saves.',
    affects: () => false,
  },
  {
    semantics: 7,
    description:
      'Weaknesses are now measured on the whole incident, a run without lost or late work recovers at once, ' +
      'and a run has not settled while messages are hidden.',
    affects: () => false,
  },
  {
    semantics: 8,
    description:
      'A service whose workers only waited for a dependency is no longer diagnosed as overloaded once they are released.',
    affects: () => false,
  },
  {
    semantics: 9,
    description:
      'A service whose workers wait for a full pool or a saturated dependency is no longer diagnosed as short of workers.',
    affects: () => false,
  },
]
