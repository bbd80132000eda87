import type { Answer } from './answer.ts'

/** Answers on feedback loops, hysteresis and hierarchical control. */
export const keyConcepts: readonly Answer[] = [
  {
    key: 'feedback-negative',
    lab: 'feedback-loops',
    question: 'How does negative feedback stabilize a system?',
    explanation:
      '**Negative feedback** opposes the change that triggered it. If a growing queue adds capacity, the queue ' +
      'shrinks again, and capacity settles where it matches the load. Backpressure and TCP congestion control ' +
      'close the same kind of loop by reducing the load instead.',
    title: 'with feedback',
    scenario: { preset: 'late-help', set: { actsAfter: 0 }, keepActs: false },
    baseline: { title: 'with fixed capacity', set: { waiting: 'fixed' } },
    pauseAt: { at: 30_000 },
    result:
      'The load is {arrivalRate}. With capacity fixed at {against.capacity}, the queue grows to {against.work} of ' +
      'work and {against.recent} of recent requests succeed. With feedback, capacity follows the load and ' +
      '**{recent} succeed**.',
    claims: [
      { value: 'against.work', above: 'timeout' },
      { value: 'against.recent', equals: 0 },
      { value: 'capacity', above: 'arrivalRate', factor: 0.95 },
      { value: 'most', below: 'arrivalRate', factor: 1.1 },
      { value: 'recent', above: 0.99 },
    ],
  },
  {
    key: 'feedback-positive',
    lab: 'feedback-loops',
    question: 'Why is positive feedback dangerous?',
    explanation:
      '**Positive feedback** amplifies the change that triggered it. Timeouts cause retries, retries add load, and ' +
      'load causes more timeouts. The loop can sustain itself after the original fault has gone, which is called a ' +
      '**metastable failure**. Break it with retry budgets or load shedding.',
    title: 'with retries',
    scenario: { preset: 'storm' },
    baseline: { title: 'without retries', set: { late: 'none' } },
    pauseAt: { at: 30_000 },
    result:
      'The service pauses briefly. {back} after it resumes, the success rate with retries is **still {recent}**. ' +
      'Without retries, it is back at {against.recent}.',
    claims: [
      { value: 'back', above: 20_000 },
      { value: 'recent', equals: 0 },
      { value: 'against.recent', above: 0.99 },
    ],
  },
  {
    key: 'feedback-lag',
    lab: 'feedback-loops',
    question: 'How does control lag cause overshoot?',
    explanation:
      'A controller with **lag** responds to the error as it was some time ago. It keeps adding capacity after ' +
      'there is enough, which is **overshoot**, and later keeps removing it for too long. Enough lag makes even ' +
      'negative feedback oscillate.',
    title: 'with lag',
    scenario: { preset: 'late-help' },
    baseline: { title: 'without lag', set: { actsAfter: 0 } },
    pauseAt: { at: 59_000 },
    result:
      'The load is {arrivalRate}. With {actsAfter} of lag, capacity **overshoots to {most}**, and only {share} of ' +
      'requests succeed. Without lag, it peaks at {against.most}, and {against.share} succeed.',
    claims: [
      { value: 'most', above: 'arrivalRate', factor: 1.3 },
      { value: 'against.most', below: 'arrivalRate', factor: 1.1 },
      { value: 'share', below: 'against.share' },
    ],
  },
  {
    key: 'hysteresis-flapping',
    lab: 'hysteresis',
    question: 'How does hysteresis prevent flapping?',
    explanation:
      'A noisy reading near a single threshold crosses it again and again. With **hysteresis**, the switch turns on ' +
      'at a high threshold and off at a low one, and keeps its state in between. Noise that is smaller than the ' +
      'gap cannot switch it back.',
    title: 'with both switches',
    scenario: { preset: 'border' },
    pauseAt: { at: 70_000 },
    result:
      'Utilization stays near the threshold for a minute and then really rises. One threshold changes state ' +
      '{singleChanges} times. Two thresholds change state **once**, {delay} after the rise.',
    claims: [
      { value: 'singleChanges', above: 30 },
      { value: 'changes', equals: 1 },
      { value: 'delay', above: 0 },
    ],
  },
  {
    key: 'hysteresis-thresholds',
    lab: 'autoscaling',
    listedUnder: 'hysteresis',
    question: 'Why do scale-up and scale-down need different thresholds?',
    explanation:
      'Scaling changes the metric that it reacts to: removing instances raises the utilization of the rest. The ' +
      '**gap between the thresholds** must be wider than the effect of one step, or a scale-down triggers the next ' +
      'scale-up. A wider gap costs more idle capacity.',
    title: 'with a wide gap',
    scenario: { preset: 'flapping', set: { lower: 0.3 } },
    baseline: { title: 'with a narrow gap', set: { lower: 0.6 } },
    pauseAt: { at: 600_000 },
    result:
      'With thresholds of {against.lower} and {upper}, the autoscaler flaps {against.flaps} times in {pause.time}. ' +
      'With {lower} and {upper}, it **flaps {flaps} times**, but its CPU utilization is only {cpu}.',
    claims: [
      { value: 'against.flaps', above: 5 },
      { value: 'flaps', equals: 0 },
      { value: 'cpu', below: 'against.lower' },
    ],
  },
  {
    key: 'hysteresis-time',
    lab: 'hysteresis',
    question: 'How can time damp a switch?',
    explanation:
      '**Debouncing** requires several consecutive readings before a change. A **cooldown** holds each state for a ' +
      'minimum time. Both work with a single threshold, and both pay with detection delay, because a real change ' +
      'has to wait as well.',
    title: 'with debouncing',
    scenario: { preset: 'in-a-row' },
    baseline: { title: 'without debouncing', set: { inARow: 1 } },
    pauseAt: { at: 70_000 },
    result:
      'Requiring {inARow} consecutive readings cuts state changes **from {against.changes} to {changes}**. The ' +
      'real rise at 63 s is detected {delay} late.',
    claims: [
      { value: 'band', equals: 0 },
      { value: 'changes', below: 'against.changes', factor: 0.1 },
      { value: 'delay', above: 2000 },
    ],
  },
  {
    key: 'hierarchy-decisions',
    lab: 'hierarchical-control',
    question: 'Which decisions should be local, and which global?',
    explanation:
      'Keep frequent, urgent decisions **local**: each cell admits or rejects requests against its own quota. Keep ' +
      'slow decisions that need the whole picture **global**: a parent divides the budget among the cells. Static ' +
      'quotas waste capacity when demand moves, and a central limiter adds a round trip to every request.',
    title: 'with leased quotas',
    scenario: { preset: 'crowd' },
    baseline: { title: 'with static quotas', set: { way: 'own' } },
    pauseAt: { at: 30_000 },
    result:
      'With a moving hotspot, static quotas serve {own} of the achievable throughput. A central limiter serves ' +
      '{central} but needs {questions} checks. The hierarchy serves **{handed} with {reports} reports**.',
    claims: [
      { value: 'handed', above: 'own', below: 'central' },
      { value: 'reports', below: 'questions', factor: 0.02 },
    ],
  },
  {
    key: 'hierarchy-autonomy',
    lab: 'hierarchical-control',
    question: 'What do delegation and autonomy gain?',
    explanation:
      'The parent delegates authority as a **lease**: a quota that is valid for a limited time. A cell needs no ' +
      'permission for individual requests, so it keeps working when the parent is down. Define what it does when ' +
      'the lease expires, such as falling back to a safe share of the budget.',
    title: 'with leased quotas',
    scenario: { preset: 'parent-away' },
    baseline: { title: 'with a central limiter', set: { way: 'central' } },
    pauseAt: { at: 50_000 },
    result:
      'The parent is down from 22 s. By {pause.time}, a central limiter has served {against.served} of the ' +
      'achievable throughput. Autonomous cells have served **{served}**, with {over} requests over the budget.',
    claims: [
      { value: 'served', above: 'against.served', factor: 1.5 },
      { value: 'over', equals: 0 },
    ],
  },
  {
    key: 'hierarchy-summaries',
    lab: 'hierarchical-control',
    question: 'What should each level hide from the one above it?',
    explanation:
      'A cell should hide its individual requests and report only a **summary**, which keeps the parent simple and ' +
      'its load small. The summary must still contain what the parent’s decision depends on. Report demand rather ' +
      'than usage, because a throttled cell never uses more than its quota and so appears satisfied.',
    title: 'with demand reports',
    scenario: { preset: 'hidden-want', set: { hears: 'wanted' } },
    baseline: { title: 'with usage reports', set: { hears: 'used' } },
    pauseAt: { at: 59_000 },
    result:
      'Both runs send {reports} reports. Reporting usage serves {against.served} of the achievable throughput, and ' +
      'reporting demand serves **{served}**.',
    claims: [
      { value: 'reports', equals: 'against.reports' },
      { value: 'served', above: 'against.served', factor: 1.1 },
    ],
  },
]
