import { defineMachine } from '../../machine/machine.ts'

const analysisFailed = {
  to: 'rollingBack',
  label: 'analysis failed',
  description: 'More checks failed than the failure limit allows. They need not be consecutive.',
  numbers: ['version', 'bad'],
  rule: 'failed checks {bad} > failure limit {failureLimit}',
  message: 'Version {version} was rolled back: failed check {bad} exceeded the failure limit',
  tone: 'failed',
} as const

const manualAbort = {
  to: 'rollingBack',
  label: 'abort',
  description: 'An operator aborts the release.',
  message: 'Version {version} was rolled back manually',
  reason: 'An operator aborted the release.',
  tone: 'failed',
} as const

const late = {
  numbers: ['version', 'waited:ms'],
  rule: 'time without progress {waited} > deadline {deadline}',
  reason: 'It made no progress for {waited}, and its deadline is {deadline}.',
}

/** Release lifecycle for all strategies, including both automatic and manual transitions. */
export const rolloutMachine = defineMachine({
  title: 'Release lifecycle',
  initial: 'stable',
  states: {
    stable: {
      label: 'Stable',
      description: 'One version serves all traffic. No release is in progress.',
      tone: 'fine',
    },
    progressing: {
      label: 'Progressing',
      description: 'The new version gets pods and traffic, step by step.',
      tone: 'caution',
      initial: 'addingPods',
      inner: {
        addingPods: {
          label: 'Scaling up',
          description: 'The controller waits for this step’s pods to become available.',
        },
        weighing: { label: 'Shifting traffic', description: 'The step’s traffic weight is applied.' },
        watching: { label: 'Observing', description: 'The weight is held while the analysis runs.' },
      },
    },
    paused: {
      label: 'Paused',
      description: 'The release stays at its current step until an operator resumes it.',
      tone: 'idle',
    },
    promoting: {
      label: 'Promoting',
      description: 'The new version is scaled to the full replica count and becomes the stable version.',
      tone: 'caution',
    },
    rollingBack: { label: 'Aborting', description: 'Traffic returns to the stable version.', tone: 'failed' },
    degraded: {
      label: 'Rolled back',
      description: 'The stable version has all traffic again. Argo calls this Degraded, Flagger Failed.',
      tone: 'idle',
    },
    stuck: {
      label: 'Stalled',
      description: 'ProgressDeadlineExceeded is reported. Nothing is rolled back.',
      tone: 'suspect',
    },
  },
  each: { numbers: ['version'] },
  edges: {
    releases: {
      from: 'stable',
      to: 'progressing',
      label: 'release',
      description: 'The pod template has changed.',
      message: 'Version {version} was released',
      tone: 'caution',
      reason: 'A new pod template started its release.',
    },
    ready: {
      from: 'progressing.addingPods',
      to: 'progressing.weighing',
      label: 'available',
      description: 'All pods of this step are available.',
      quiet: true,
    },
    weighs: {
      from: 'progressing.weighing',
      to: 'progressing.watching',
      label: 'weight set',
      description: 'A router splits traffic by weight. Without a router, the pod counts determine the split.',
      numbers: ['version', 'weight:share'],
      message: 'The weight of version {version} became {weight}',
      tone: 'caution',
      reason: 'Its traffic weight is now {weight}.',
    },
    steps: {
      from: 'progressing.watching',
      to: 'progressing.addingPods',
      label: 'next step',
      description: 'The pause has ended, or a Flagger check has passed.',
      message: 'Version {version} advanced to the next step',
    },
    passes: {
      from: 'progressing',
      to: 'promoting',
      label: 'done',
      description: 'The last step has completed.',
      message: 'Version {version} passed its last step',
      tone: 'fine',
    },
    completes: {
      from: 'promoting',
      to: 'stable',
      label: 'all available',
      description: 'The new version becomes the stable version, and the release ends.',
      message: 'Version {version} became the stable version',
      tone: 'fine',
    },
    fails: { ...analysisFailed, from: 'progressing' },
    failsLate: { ...analysisFailed, from: ['paused', 'promoting', 'stuck'] },
    errs: {
      from: ['progressing', 'paused', 'promoting', 'stuck'],
      to: 'rollingBack',
      label: 'no metrics',
      description: 'More than four consecutive metrics queries have failed.',
      message: 'Version {version} was rolled back: its metrics could not be read',
      tone: 'failed',
      reason: 'Five metrics queries in a row failed.',
    },
    timesOut: {
      ...late,
      from: 'progressing',
      to: 'rollingBack',
      label: 'deadline',
      description: 'Flagger rolls back when pods do not become ready before the progress deadline.',
      message: 'Version {version} was rolled back after {waited} without progress',
      tone: 'failed',
    },
    aborts: { ...manualAbort, from: ['progressing', 'paused'] },
    abortsLate: { ...manualAbort, from: 'promoting' },
    undoes: { ...manualAbort, from: 'stuck', label: 'undo' },
    restores: {
      from: 'rollingBack',
      to: 'degraded',
      description: 'The new version has no traffic left. Its pods may stay a little longer.',
      message: 'Version {version} stopped getting traffic',
      tone: 'fine',
      reason: 'The stable version has all the traffic again.',
    },
    retries: {
      from: 'degraded',
      to: 'progressing',
      label: 'release',
      description: 'An aborted release restarts only on an operator’s command.',
      message: 'Version {version} was released again',
      tone: 'caution',
      reason: 'It was released again, from the first step.',
    },
    startsOver: {
      from: ['progressing', 'paused', 'stuck'],
      to: 'progressing',
      label: 'release',
      description: 'A new release restarts from the first step with a new analysis.',
      message: 'The release of version {version} started over',
      tone: 'caution',
    },
    pauses: {
      from: 'progressing',
      to: 'paused',
      label: 'pause',
      description: 'An operator paused the release, or the analysis was inconclusive.',
      message: 'The release of version {version} was paused',
      tone: 'idle',
    },
    resumes: {
      from: 'paused',
      to: 'progressing',
      label: 'resume',
      description: 'An operator resumes the release.',
      message: 'The release of version {version} was resumed',
    },
    skips: {
      from: ['progressing', 'paused'],
      to: 'promoting',
      label: 'promote',
      description: 'A manual promotion or a fast rollback skips the remaining steps and checks.',
      message: 'Version {version} was promoted without further checks',
      tone: 'caution',
    },
    stalls: {
      ...late,
      from: 'progressing',
      to: 'stuck',
      label: 'deadline',
      description: 'The controller reports that there is no progress, and keeps waiting.',
      message: 'Version {version} made no progress for {waited}',
      tone: 'suspect',
    },
    recovers: {
      from: 'stuck',
      to: 'progressing',
      label: 'progress',
      description: 'The progress deadline does not stop the release, which continues once pods become available.',
      message: 'Version {version} made progress again',
    },
  },
})

export type RolloutEdge = keyof typeof rolloutMachine.edges
export type RolloutState = Parameters<typeof rolloutMachine.next>[0]
