import type { Lesson } from '../../../contract/lesson-step.ts'
import type { params } from '../params.ts'
import { noWorkerFailures } from '../presets.ts'

/** Why delivering commands is not enough, and what reconciliation costs. */
export const lesson: Lesson<typeof params> = {
  goal: 'Explain why pushed commands leave agents out of sync, and choose between polling and watching to repair them.',
  steps: [
    {
      key: 'push',
      title: 'A controller and its agents',
      text:
        'A **controller** stores the **desired state**: how many worker processes each of {agents} **agents** should ' +
        'run. Each grid shows those agents under one delivery strategy. Start with **push**, where the controller ' +
        'sends each agent one command when the state changes.',
      scenario: { preset: 'release', set: { ...noWorkerFailures, loss: 0 } },
      pauseAt: { at: 4000 },
      screen: { metrics: ['right', 'reached'] },
      result:
        'The desired state rose by one worker, and **all {right} agents** applied it within {reached}. They are ' +
        '**in sync**: their actual state matches the desired state. When nothing fails, push is fast and needs only ' +
        'one message per agent.',
      claims: [
        { value: 'right', equals: 'agents' },
        { value: 'reached', atMost: 100 },
        { value: 'sentPush', equals: 'agents' },
      ],
    },
    {
      key: 'loss',
      title: 'Commands get lost',
      text:
        'The network now drops {loss} of messages. Compare the first two grids. Plain push sends each command once. ' +
        '“Push + ack” resends it every {retryEvery} until the agent replies with an **acknowledgement** (ack).',
      scenario: { preset: 'release', set: { ...noWorkerFailures, loss: 0.15 } },
      pauseAt: { at: 10_000 },
      speed: 2,
      screen: { metrics: ['wrong'], chart: 'wrong' },
      controls: ['loss'],
      result:
        'With plain push, **{wrongPush} agents** missed the command, and the controller does not know which ones. A ' +
        'difference between actual and desired state is called **drift**. With acknowledgements, the retries ' +
        'reached every agent.',
      claims: [
        { value: 'wrongPush', atLeast: 5 },
        { value: 'wrongAck', equals: 0 },
      ],
    },
    {
      key: 'workers-die',
      title: 'Workers die',
      text:
        'The controller now pushes until acknowledged, so every command arrives. However, workers also crash: ' +
        'somewhere among the {agents} agents, one dies every few seconds. The desired state changes once, at the start.',
      scenario: { preset: 'release', set: { way: 'ack' } },
      pauseAt: { at: 60_000 },
      speed: 10,
      screen: { metrics: ['wrong'], chart: 'wrong' },
      prediction: {
        question: 'How many agents will be out of sync after a minute?',
        options: [
          {
            label: 'None, because every command is acknowledged',
            claims: [{ value: 'wrong', equals: 0 }],
            feedback:
              'An acknowledgement proves that a command arrived. It says nothing about what happens afterwards.',
          },
          {
            label: 'One or two that are waiting for a retry',
            claims: [{ value: 'wrong', atLeast: 1, atMost: 2 }],
            feedback: 'The controller retries only unacknowledged commands. A dead worker does not trigger a retry.',
          },
          {
            label: 'Many, and the number keeps growing',
            claims: [{ value: 'wrong', above: 10 }],
            feedback: 'The desired state has not changed again, so the controller has no reason to send a command.',
          },
        ],
      },
      result:
        '**{wrong} agents** are missing a worker, almost as many as the {wrongPush} that are out of sync with plain ' +
        'push. Acknowledgements fix delivery, but these workers died after delivery, and nothing checks the agents ' +
        'again.',
      claims: [
        { value: 'wrong', equals: 'drifted' },
        { value: 'wrong', atLeast: 'wrongPush', factor: 0.7 },
        { value: 'wrong', atMost: 'wrongPush' },
      ],
    },
    {
      key: 'pull',
      title: 'Pull and reconcile',
      text:
        'With **pull**, each agent **polls** the controller for the desired state every {pullEvery}. It compares the ' +
        'response with the workers that it is running and corrects any difference. This comparison and repair is ' +
        'called **reconciliation**.',
      scenario: { preset: 'release', set: { way: 'pull' } },
      pauseAt: { at: 60_000 },
      speed: 5,
      baseline: { title: 'with push + ack', set: { way: 'ack' } },
      screen: { metrics: ['wrong'], chart: 'wrong' },
      controls: ['pullEvery'],
      result:
        'The same workers died, but the number of agents out of sync is **{wrong} instead of {against.wrong}**. ' +
        'Reconciliation repairs drift whatever its cause. A lost message or a dead worker matters only until the ' +
        'agent’s next successful poll.',
      claims: [
        { value: 'wrong', below: 'against.wrong', factor: 0.3 },
        { value: 'repaired', above: 10 },
      ],
    },
    {
      key: 'poll-cost',
      title: 'The cost of polling',
      text:
        'Polling is slow to notice a change, because each agent waits for its next poll. To speed it up, “Poll ' +
        'interval” is reduced from 5 s to {pullEvery}. The desired state still changes only once.',
      scenario: { preset: 'release', set: { way: 'pull', pullEvery: 1000 } },
      pauseAt: { at: 30_000 },
      speed: 5,
      baseline: { title: 'with a 5 s interval', set: { pullEvery: 5000 } },
      screen: { metrics: ['messageRate'], chart: 'messages' },
      prediction: {
        question: 'What happens to the message rate?',
        options: [
          {
            label: 'It is about five times as high',
            claims: [
              { value: 'messageRate', above: 'against.messageRate', factor: 4.5 },
              { value: 'messageRate', below: 'against.messageRate', factor: 5.5 },
            ],
            feedback: 'Every poll costs a request and a response, even when nothing has changed.',
          },
          {
            label: 'It barely changes, since there is only one update',
            claims: [{ value: 'messageRate', below: 'against.messageRate', factor: 1.5 }],
            feedback: 'An agent cannot know whether there is an update without asking, so it polls regardless.',
          },
        ],
      },
      result:
        'On average, {wrongShare} of agents were out of sync instead of {against.wrongShare}. But the message rate ' +
        'rose from {against.messageRate} to **{messageRate}**, and almost every poll found nothing to repair. With ' +
        'pull, faster repair always costs more messages.',
      claims: [
        { value: 'wrongShare', below: 'against.wrongShare', factor: 0.4 },
        { value: 'repaired', below: 'askedPull', factor: 0.05 },
      ],
    },
    {
      key: 'watch',
      title: 'Watch and resync',
      text:
        'With **watch**, each agent keeps a connection open, and the controller streams changes into the agent’s ' +
        'local **cache**. The agent reconciles on every change. It also reconciles against its cache every ' +
        '{resyncEvery}, which is called a **resync**.',
      scenario: { preset: 'release', set: { way: 'watch' } },
      pauseAt: { at: 30_000 },
      speed: 5,
      baseline: { title: 'with pull', set: { way: 'pull' } },
      screen: { metrics: ['messageRate'], chart: 'messages' },
      controls: ['way', 'resyncEvery'],
      result:
        'On average, {wrongShare} of agents were out of sync, compared with {against.wrongShare} for pull. The ' +
        'message rate was **{messageRate} instead of {against.messageRate}**, because a resync sends no messages. ' +
        'The cost is an open connection and a cache for every agent.',
      claims: [
        { value: 'wrongShare', below: 'against.wrongShare', factor: 0.5 },
        { value: 'messageRate', below: 'against.messageRate', factor: 0.2 },
      ],
    },
    {
      key: 'no-resync',
      title: 'A watch without resync',
      text:
        'The stream already delivers every change to the desired state, so the resync can look redundant. An ' +
        'operator disables it by setting “Resync interval” to 0. Workers keep dying at the same rate.',
      scenario: { preset: 'release', set: { way: 'watch', resyncEvery: 0 } },
      pauseAt: { at: 60_000 },
      speed: 10,
      baseline: { title: 'with a 5 s resync', set: { resyncEvery: 5000 } },
      screen: { metrics: ['wrong'], chart: 'wrong' },
      prediction: {
        question: 'What happens when a worker dies now?',
        options: [
          {
            label: 'It is replaced within seconds, as with pull',
            claims: [{ value: 'wrong', atMost: 5 }],
            feedback: 'The stream reports changes to the desired state. A dead worker changes only the actual state.',
          },
          {
            label: 'It is not replaced, as with push',
            claims: [{ value: 'wrong', atLeast: 'wrongAck', factor: 0.8 }],
            feedback: 'A dead worker produces no event on the stream, so nothing triggers reconciliation.',
          },
        ],
      },
      result:
        '**{wrong} agents** are out of sync, although their connections are healthy. With the resync, the number ' +
        'would be {against.wrong}. “Resync interval” limits how long a dead worker goes unnoticed, and shortening ' +
        'it costs only local work.',
      claims: [
        { value: 'against.wrong', below: 'wrong', factor: 0.3 },
        { value: 'against.messageRate', below: 'messageRate', factor: 1.2 },
      ],
    },
    {
      key: 'summary',
      title: 'Summary: reconcile the state',
      text:
        'In this last run, the desired state changes while the controller is down, so no command is ever sent. ' +
        'Watch which of the four grids recover after the controller restarts.',
      scenario: { preset: 'asleep', set: { way: 'watch' } },
      pauseAt: { at: 14_000 },
      speed: 2,
      screen: { metrics: ['right'], chart: 'wrong' },
      controls: ['way'],
      result:
        'Both push strategies left all {wrongPush} agents out of sync, while pull and watch recovered. **A command ' +
        'can be missed, but desired state can always be read again.** Pull reconciles at the cost of constant ' +
        'polling. Watch avoids that cost, but needs open connections and a resync.',
      claims: [
        { value: 'wrongPush', equals: 'agents' },
        { value: 'wrongAck', equals: 'agents' },
        { value: 'wrongPull', equals: 0 },
        { value: 'wrongWatch', equals: 0 },
      ],
    },
  ],
}
