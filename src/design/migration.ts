/**
 * The labels that sliders had in earlier releases, by parameter name. A user's stored diagram may still use them and is
 * never rewritten, so the compiler accepts them as aliases.
 */
export const EARLIER_SLIDER_LABELS: Readonly<Record<string, string>> = {
  addStep: 'Add at once',
  cooldownDown: 'Cooldown after removing',
  cooldownUp: 'Cooldown after adding',
  cost: 'Cost of a call',
  failureLimit: 'Bad checks allowed',
  heartbeat: 'Heartbeat every',
  lbFall: 'Failures to take out',
  lbRise: 'Successes to let in',
  lower: 'Remove below',
  maxInstances: 'Maximum',
  minInstances: 'Minimum',
  minimumCalls: 'Calls needed',
  removeStep: 'Remove at once',
  upper: 'Add above',
  windowCalls: 'Last N calls',
}
