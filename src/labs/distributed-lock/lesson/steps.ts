import type { PlannedAct } from '../../../contract/lesson.ts'
import type { Lesson, ScenarioRecipe } from '../../../contract/lesson-step.ts'
import type { params } from '../params/index.ts'

type P = typeof params

/** Three clients queue for one lock, and the holder sends heartbeats. */
const clients = (set: ScenarioRecipe<P>['set'], ...acts: readonly PlannedAct[]): ScenarioRecipe<P> => ({
  preset: 'pause',
  set: { heartbeat: 500, ...set },
  keepActs: false,
  acts,
})

const crash: PlannedAct = { at: 2000, do: 'crash' }
const longPause: PlannedAct = { at: 2000, do: 'pause', with: { time: 4500 } }

/** Pauses the first holder until its successor has the lock but has not yet written. */
const shortPause: PlannedAct = { at: 0, do: 'pause', with: { time: 1900 } }

export const lesson: Lesson<P> = {
  goal: 'Explain why a lock with a TTL cannot protect data by itself, and use fencing tokens to reject stale writes.',
  steps: [
    {
      key: 'parts',
      title: 'One writer at a time',
      text:
        'Three clients update the same data in a storage system. To avoid overwriting each other, each first ' +
        'acquires a **lock** from a lock service. The **holder** of the lock works, writes its result and ' +
        'releases the lock.',
      scenario: clients({}),
      pauseAt: { at: 6000 },
      highlight: { parts: ['life.acquires', 'life.releases'], metrics: ['rightWrites', 'longestWait'] },
      controls: { params: ['workTime'] },
      result:
        'The clients took turns and made **{rightWrites} valid writes**. The timeline’s top row shows the actual ' +
        'holder, and each client’s row shows when it thinks it holds the lock. The price is waiting: the **p95** ' +
        '(95th percentile) lock wait is {p95}, so 95% of waits were no longer than that.',
      claims: [
        { value: 'rightWrites', atLeast: 4 },
        { value: 'conflictsSoFar', equals: 0 },
        { value: 'p95', above: 'workTime', factor: 0.5 },
      ],
    },
    {
      key: 'no-expiry',
      title: 'Without expiry, a crash blocks everyone',
      text:
        'Here a lock lasts for {ttl} unless its holder releases it. At 2 s the holder crashes. The lock service ' +
        'cannot tell a crashed client from one that is still working.',
      scenario: clients({ ttl: 600_000 }, crash),
      speed: 2,
      pauseAt: { at: 10_000 },
      baseline: { title: 'without the crash', keepActs: false },
      screen: { metrics: ['rightWrites'], chart: 'clients' },
      result:
        'Nobody releases the lock, so **all work has stopped**. Even the restarted client cannot acquire it. ' +
        'Valid writes are stuck at {rightWrites}, compared with {against.rightWrites} without the crash.',
      claims: [
        { value: 'holding', equals: 0 },
        { value: 'last.life.acquires', below: 4000 },
        { value: 'rightWrites', below: 'against.rightWrites', factor: 0.5 },
      ],
    },
    {
      key: 'lease',
      title: 'A lease expires by itself',
      text:
        'A **lease** is a lock that expires after a time to live (**TTL**), here {ttl}. The holder extends it ' +
        'with a **heartbeat** message every {heartbeat}. At 2 s the holder crashes again.',
      scenario: clients({}, crash),
      pauseAt: { at: 7000 },
      baseline: { title: 'with a 10 min TTL', set: { ttl: 600_000 } },
      screen: { metrics: ['rightWrites'] },
      controls: ['ttl', 'heartbeat'],
      result:
        'The heartbeats stopped, so **the lease expired {orphanTime} after the crash** and the next client took ' +
        'over. The clients have made {rightWrites} valid writes instead of {against.rightWrites}.',
      claims: [
        { value: 'count.life.expires', equals: 1 },
        { value: 'orphanTime', atMost: 'ttl', factor: 1.1 },
        { value: 'rightWrites', above: 'against.rightWrites' },
      ],
    },
    {
      key: 'pause',
      title: 'A paused holder loses its lease',
      text:
        'At 2 s the holder freezes for 4.5 s, as in a long garbage collection pause. It sends no heartbeats, and ' +
        'its TTL is {ttl}. It then resumes where it stopped and sends its write.',
      scenario: clients({}, longPause),
      from: 1000,
      pauseAt: { at: 7500 },
      screen: { metrics: ['conflictsSoFar'], chart: 'conflicts' },
      prediction: {
        question: 'What happens to the paused client’s write?',
        options: [
          {
            label: 'It is valid, because the others wait',
            claims: [{ value: 'count.life.expires', equals: 0 }],
            feedback:
              'To the lock service, a pause looks like a crash. The lease expires and another client takes over.',
          },
          {
            label: 'It is rejected, because the lease expired',
            claims: [{ value: 'rejected', above: 0 }],
            feedback: 'The write goes directly to the storage, which knows nothing about the lease.',
          },
          {
            label: 'It overwrites a newer holder’s data',
            claims: [{ value: 'conflictsSoFar', above: 0 }],
            feedback: 'The client does not know that its lease expired, and the storage does not check.',
          },
        ],
      },
      result:
        'The lease expired at {last.life.expires} and other clients took over. The paused client still thought ' +
        'that it held the lock, and the storage accepted its write at {last.storage.conflicts}. Such a **stale ' +
        'write** overwrites newer data.',
      claims: [
        { value: 'conflictsSoFar', equals: 1 },
        { value: 'last.life.expires', below: 'last.storage.conflicts' },
      ],
    },
    {
      key: 'long-ttl',
      title: 'A longer TTL is not the fix',
      text:
        'It is tempting to raise the TTL until it outlasts the pause. With a TTL of {ttl}, a 4.5 s pause is ' +
        'harmless. But this time the holder really crashes at 2 s.',
      scenario: clients({ ttl: 8000 }, crash),
      speed: 2,
      pauseAt: { at: 11_500 },
      baseline: { title: 'with a 1.5 s TTL', set: { ttl: 1500 } },
      screen: { metrics: ['rightWrites'], chart: 'clients' },
      controls: ['ttl'],
      result:
        '**The crash blocked every client for {orphanTime}** instead of {against.orphanTime}. A longer TTL slows ' +
        'recovery from every crash, and a pause can still outlast it. Only the storage can stop a stale write.',
      claims: [
        { value: 'orphanTime', above: 'against.orphanTime', factor: 4 },
        { value: 'rightWrites', below: 'against.rightWrites' },
      ],
    },
    {
      key: 'fencing',
      title: 'Fencing tokens reject stale writes',
      text:
        'Each new holder gets a **fencing token**, a number higher than all earlier ones, and sends it with its ' +
        'write. With the “Highest seen” check, the storage rejects any token below the highest that it has seen. ' +
        'The 4.5 s pause happens again.',
      scenario: clients({ fencing: 'maxSeen' }, longPause),
      from: 1000,
      pauseAt: { part: 'storage.rejects' },
      baseline: { title: 'without fencing', set: { fencing: 'none' } },
      screen: { picture: false, diagram: 'storage', nested: true, metrics: ['conflictsSoFar', 'rejected'] },
      controls: ['fencing'],
      result:
        'Newer holders had already written with higher tokens, so **the storage rejected the stale write**. The ' +
        'paused client’s work is lost, but the data is intact.',
      claims: [
        { value: 'rejected', equals: 1 },
        { value: 'conflictsSoFar', equals: 0 },
        { value: 'against.conflictsSoFar', equals: 1 },
      ],
    },
    {
      key: 'gap',
      title: 'A gap in fencing',
      text:
        'The storage learns of a token only when a write carries it. This time the first holder pauses for just ' +
        '1.9 s. When it resumes, the next client already holds the lock and is working, but has not written yet.',
      scenario: clients({ fencing: 'maxSeen' }, shortPause),
      speed: 0.5,
      pauseAt: { at: 3500 },
      screen: { metrics: ['conflictsSoFar', 'rejected'] },
      prediction: {
        question: 'Does the storage accept the former holder’s write?',
        options: [
          {
            label: 'Yes, it is accepted',
            claims: [{ value: 'conflictsSoFar', above: 0 }],
            feedback: 'The old token is still the highest one that the storage has seen.',
          },
          {
            label: 'No, it is rejected',
            claims: [{ value: 'rejected', above: 0 }],
            feedback: 'The lock service has issued a higher token, but the storage has not seen it yet.',
          },
        ],
      },
      result:
        '**The storage accepted a stale write** at {last.storage.conflicts}, and the data changed while the new ' +
        'holder was working on it. The “Highest seen” check protects a holder only after its first write.',
      claims: [
        { value: 'conflictsSoFar', equals: 1 },
        { value: 'rejected', equals: 0 },
      ],
    },
    {
      key: 'summary',
      title: 'Summary: tell the storage first',
      text:
        'The **TTL** keeps work going after a crash, and **fencing** keeps data correct after a pause. To close ' +
        'the gap, each new token must be **registered** with the storage before its holder starts working. Here ' +
        'clients pause at random, still with “Highest seen”.',
      scenario: clients({ fencing: 'maxSeen', pauseRate: 0.5 }),
      speed: 20,
      pauseAt: { at: 180_000 },
      baseline: { title: 'with registered tokens', set: { fencing: 'published' } },
      screen: { metrics: ['conflictsSoFar', 'rejected'], chart: 'conflicts' },
      controls: ['fencing', 'pauseRate'],
      result:
        'Fencing rejected {rejected} stale writes but accepted {conflictsSoFar}. **With registered tokens, the ' +
        'storage accepts none.** Registering costs one extra round trip per acquisition. Try it under “Fencing ' +
        'token check”.',
      claims: [
        { value: 'rejected', atLeast: 2 },
        { value: 'conflictsSoFar', above: 0 },
        { value: 'against.conflictsSoFar', equals: 0 },
      ],
    },
  ],
}
