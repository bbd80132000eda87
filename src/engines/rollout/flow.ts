import { defineFlow } from '../../machine/flow.ts'

const again = { to: 'see', description: 'Every change triggers another reconcile pass.', quiet: true } as const

/** Flowchart of the scaling decisions in one reconcile pass. */
export const reconcileFlow = defineFlow({
  title: 'Reconcile pass',
  subject: 'Pass',
  isControlLoop: true,
  nodes: {
    see: { label: 'Count pods', description: 'Each pass starts from the observed pod counts.', shape: 'start' },
    up: {
      label: 'Can scale<br/>up?',
      description: 'The current step or max surge limits the number of pods.',
      shape: 'question',
    },
    add: { label: 'Add pods', description: 'A replica set is scaled up.', shape: 'step', endsStep: true },
    down: { label: 'Can scale<br/>down?', description: 'Enough pods must stay available.', shape: 'question' },
    sick: {
      label: 'Remove<br/>unavailable pods',
      description: 'Unavailable pods are removed first.',
      shape: 'step',
      endsStep: true,
    },
    cut: {
      label: 'Remove<br/>surplus pods',
      description: 'A replica set is scaled down.',
      shape: 'step',
      endsStep: true,
    },
    lost: {
      label: 'Any<br/>missing?',
      description: 'Checks whether a replica set has fewer pods than its replica count.',
      shape: 'question',
    },
    replace: {
      label: 'Replace pods',
      description: 'A lost pod is replaced by a pod of the same version.',
      shape: 'step',
      endsStep: true,
    },
    rest: {
      label: 'Nothing to do',
      description: 'The observed state matches the desired state.',
      shape: 'end',
      tone: 'fine',
    },
  },
  each: { numbers: ['pass', 'version', 'before', 'after'] },
  edges: {
    counts: { from: 'see', to: 'up', description: 'A pass begins.', quiet: true },
    adds: {
      from: 'up',
      to: 'add',
      label: 'yes',
      description: 'More pods are needed and max surge allows them.',
      message: 'Version {version} is scaled up from {before} to {after}',
      reason: 'Version {version} needs more pods and may have them, so it goes from {before} to {after}.',
    },
    full: {
      from: 'up',
      to: 'down',
      label: 'no',
      description: 'No more pods are needed, or max surge has been reached.',
      quiet: true,
    },
    clears: {
      from: 'down',
      to: 'sick',
      label: 'unavailable',
      description: 'Removing unavailable pods does not reduce availability.',
      message: 'Version {version} is scaled down from {before} to {after} by removing unavailable pods',
      reason: 'Version {version} goes from {before} to {after} pods by removing unavailable ones, which serve nobody.',
    },
    removes: {
      from: 'down',
      to: 'cut',
      label: 'surplus',
      description: 'The strategy does not need these pods any more.',
      message: 'Version {version} is scaled down from {before} to {after}',
      reason: 'Enough other pods are available, so version {version} goes from {before} to {after}.',
    },
    keeps: { from: 'down', to: 'lost', label: 'no', description: 'Every pod is still needed.', quiet: true },
    replaces: {
      from: 'lost',
      to: 'replace',
      label: 'yes',
      description: 'Pods were lost. Their replica set starts replacements immediately.',
      message: 'Version {version} has {before} of {after} pods left, and replaces the others',
      tone: 'caution',
    },
    rests: { from: 'lost', to: 'rest', label: 'no', description: 'This pass makes no changes.', quiet: true },
    added: { ...again, from: 'add' },
    cleared: { ...again, from: 'sick' },
    removed: { ...again, from: 'cut' },
    replaced: { ...again, from: 'replace' },
  },
})
