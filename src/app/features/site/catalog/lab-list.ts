import type { AnyLab } from '../../../../contract/lab.ts'
import { labIds } from '../../../../labs/catalog.ts'

export const labGroups = [
  { key: 'exercises', title: 'Exercises', line: 'Seven mechanisms, one lab each.' },
  { key: 'thought', title: 'Thought experiments', line: 'Three ways a healthy system can fail.' },
  { key: 'scenarios', title: 'Practical scenarios', line: 'Systems composed of the mechanisms above.' },
  { key: 'research', title: 'Research questions', line: 'Questions without a single answer.' },
  { key: 'concepts', title: 'Key concepts', line: 'The control principles behind every lab.' },
  { key: 'reflection', title: 'Reflection', line: 'Review what you learned, with runs as evidence.' },
  { key: 'more', title: 'More', line: 'Additional labs.' },
] as const

export type LabGroupKey = (typeof labGroups)[number]['key']

interface Entry {
  readonly id: string
  readonly group: LabGroupKey
  readonly title: string
  readonly question: string
}

/** The built-in labs in order. Titles and questions are duplicated here so that listing them loads no lab. */
const builtInLabs: readonly Entry[] = [
  {
    id: 'circuit-breaker',
    group: 'exercises',
    title: 'Circuit breaker',
    question: 'When should a client stop calling a failing service, and how does it find out that it has recovered?',
  },
  {
    id: 'rate-limiting',
    group: 'exercises',
    title: 'Rate limiting',
    question: 'Which requests get through, and what does each algorithm do to a burst?',
  },
  {
    id: 'distributed-lock',
    group: 'exercises',
    title: 'Distributed lock',
    question: 'Who holds the lock, and who may write?',
  },
  {
    id: 'backpressure',
    group: 'exercises',
    title: 'Backpressure',
    question: 'What should a queue do when producers send faster than consumers can process?',
  },
  {
    id: 'autoscaling',
    group: 'exercises',
    title: 'Autoscaling',
    question: 'How many instances do you need, and why do autoscalers flap?',
  },
  {
    id: 'gossip',
    group: 'exercises',
    title: 'Gossip membership',
    question: 'How does an update reach every node without a leader?',
  },
  {
    id: 'health-checks',
    group: 'exercises',
    title: 'Health checks',
    question: 'Is this service healthy, and what should happen when it is not?',
  },
  {
    id: 'thundering-herd',
    group: 'thought',
    title: 'Thundering herd',
    question: 'A hot cache key expires. Who recomputes it, and what do the others get?',
  },
  {
    id: 'cascading-timeouts',
    group: 'thought',
    title: 'Cascading timeouts',
    question: 'Why can a small overload make every request in a call chain time out?',
  },
  {
    id: 'split-brain',
    group: 'thought',
    title: 'Split brain',
    question: 'With two leaders, which one can commit writes?',
  },
  {
    id: 'api-gateway',
    group: 'scenarios',
    title: 'API gateway',
    question: 'How do authentication, rate limits and load balancing affect users, and which should run first?',
  },
  {
    id: 'deployment-controller',
    group: 'scenarios',
    title: 'Deployment controller',
    question: 'How can a bad release be caught before it affects many users?',
  },
  {
    id: 'traffic-shaper',
    group: 'scenarios',
    title: 'Traffic shaper',
    question: 'Voice calls, video and uploads share one link. Which packets should wait, and which should be dropped?',
  },
  {
    id: 'oscillation',
    group: 'research',
    title: 'Oscillation',
    question: 'Why can correcting errors make a system oscillate?',
  },
  {
    id: 'push-or-pull',
    group: 'research',
    title: 'Push or pull',
    question: 'How do you keep every agent in sync with the desired state?',
  },
  {
    id: 'without-consensus',
    group: 'research',
    title: 'Coordination without consensus',
    question: 'What can replicas agree on without voting?',
  },
  {
    id: 'feedback-loops',
    group: 'concepts',
    title: 'Feedback loops',
    question: 'Does a feedback loop stabilize the system or amplify a failure?',
  },
  {
    id: 'hysteresis',
    group: 'concepts',
    title: 'Hysteresis',
    question: 'Why use two thresholds instead of one?',
  },
  {
    id: 'hierarchical-control',
    group: 'concepts',
    title: 'Hierarchical control',
    question: 'Which decisions should be global, and which local?',
  },
  {
    id: 'reflection',
    group: 'reflection',
    title: 'Reflection',
    question: 'Four questions, and a notebook for your answers.',
  },
]

/** A lab as listed on the home page and in search results. */
export interface ListedLab extends Entry {
  readonly number: number
  /** The lab's definition, once loaded. */
  readonly lab: AnyLab | undefined
}

/** Lists the built-in labs, followed by any additional ones. */
export function listLabs(labs: readonly AnyLab[], ids = labIds): readonly ListedLab[] {
  const others = ids
    .filter((id) => !builtInLabs.some((entry) => entry.id === id))
    .map((id): Entry => ({ id, group: 'more', title: id.replaceAll('-', ' '), question: '' }))
  return [...builtInLabs, ...others].map((entry, i) => {
    const lab = labs.find(({ id }) => id === entry.id)
    const own = lab && { title: lab.title, question: lab.question }
    return { ...entry, ...own, number: i + 1, lab }
  })
}
