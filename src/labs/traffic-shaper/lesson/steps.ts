import type { Lesson } from '../../../contract/lesson-step.ts'
import type { params } from '../params.ts'

/** Web pages are left out, because their random bursts would obscure the effect of each setting. */
const steady = { pages: 0 }
const uploadsStart = { keepActs: false, acts: [{ at: 1000, do: 'upload' }] }
const behindModem = { ...steady, scheduler: 'priority', modem: true } as const
const moreCalls = { keepActs: false, acts: [{ at: 3000, set: { calls: 50 } }] }

export const lesson: Lesson<typeof params> = {
  goal: 'Explain why uploads delay voice calls on a shared link, and keep the delay low with a scheduler and a shaper.',
  steps: [
    {
      key: 'parts',
      title: 'Many senders share one link',
      text:
        'A router sends {calls} voice calls and a video stream over one {lineRate} Mbit/s link. Data travels in ' +
        '**packets**, and the link sends one at a time. The rest wait in a **queue** and leave in order of arrival: ' +
        'first in, first out (**FIFO**).',
      scenario: { keepActs: false, set: steady },
      pauseAt: { at: 4000 },
      screen: { metrics: ['served', 'callP99'] },
      controls: ['calls', 'films'],
      result:
        'The traffic uses only {served} Mbit/s, so the queue stays short. The **p99 delay** of voice is {callP99}, ' +
        'which means that 99% of its packets wait no longer than that. Voice needs little bandwidth, but a long ' +
        'delay disrupts a conversation.',
      claims: [
        { value: 'served', below: 4 },
        { value: 'callP99', below: 15 },
      ],
    },
    {
      key: 'bufferbloat',
      title: 'Uploads fill the queue',
      text:
        'Four file uploads are about to start. An upload uses TCP, which keeps sending faster until it loses a ' +
        'packet. The router drops packets only when its queue is full, and the queue can hold {room} packets.',
      scenario: { ...uploadsStart, set: steady },
      pauseAt: { at: 8000 },
      screen: { metrics: ['callP99'], chart: 'queued' },
      prediction: {
        question: 'What happens to the voice packets?',
        options: [
          {
            label: 'Nothing, because they need so little bandwidth',
            claims: [{ value: 'callP99', below: 30 }],
            feedback: 'In a FIFO queue, even a small packet must wait for every packet that arrived before it.',
          },
          {
            label: 'They arrive, but hundreds of milliseconds late',
            claims: [
              { value: 'callP99', above: 200 },
              { value: 'dropped', equals: 0 },
            ],
            feedback: 'The uploads lose nothing, so they keep adding to the queue, and voice packets wait behind them.',
          },
          {
            label: 'Many of them are dropped',
            claims: [{ value: 'dropped', above: 100 }],
            feedback: 'The queue is large enough to hold them all. That is why the uploads get no signal to slow down.',
          },
        ],
      },
      result:
        'No packet was dropped, but voice packets now wait **{callP99}** behind the uploads. Delay caused by a ' +
        'large, persistently filled queue is called **bufferbloat**. The link is fully used, but a conversation over ' +
        'it is difficult.',
      claims: [
        { value: 'dropped', equals: 0 },
        { value: 'callP99', above: 200 },
        { value: 'used', above: 0.98 },
        { state: 'calls.suffering' },
      ],
    },
    {
      key: 'priority',
      title: 'Send urgent packets first',
      text:
        'A **scheduler** keeps several queues and chooses which one sends next. With “Scheduler” set to “Strict ' +
        'priority”, each type of traffic has its own queue. Voice always goes first, then video, and uploads get the ' +
        'rest of the link.',
      scenario: { ...uploadsStart, set: { ...steady, scheduler: 'priority' } },
      pauseAt: { at: 8000 },
      baseline: { title: 'with one FIFO queue', set: { scheduler: 'fifo' } },
      screen: { metrics: ['served', 'callP99'], chart: 'waits' },
      controls: ['scheduler'],
      result:
        'Voice packets wait **{callP99}** instead of {against.callP99}, video waits {filmP99}, and the link is still ' +
        'full. Only the uploads wait longer. The risk is **starvation**: if high-priority traffic fills the link, ' +
        'the other queues never send.',
      claims: [
        { value: 'callP99', below: 5 },
        { value: 'filmP99', below: 20 },
        { value: 'used', above: 0.98 },
        { value: 'against.callP99', above: 200 },
      ],
    },
    {
      key: 'fair',
      title: 'An alternative: equal shares',
      text:
        '**Fair queueing** (fq_codel) needs no priorities. Each connection, or **flow**, has its own queue. In the ' +
        'diagram, an Idle flow that receives a packet becomes New and is served first. After sending its ' +
        '**quantum**, a byte quota, it becomes Old and takes turns with the others.',
      scenario: { keepActs: false, set: { ...steady, scheduler: 'fqCodel', uploads: 8 } },
      pauseAt: { at: 8000 },
      baseline: { title: 'with strict priority', set: { scheduler: 'priority' } },
      screen: { metrics: ['callP99', 'dropped'], chart: 'waits' },
      controls: ['scheduler', 'uploads'],
      result:
        'Voice flows are mostly idle, so they wait only {callP99}. Busy flows have packets dropped early to slow ' +
        'them down. But video gets **only {filmGets} Mbit/s**, the same share as each of the {uploads} uploads. With ' +
        'strict priority, it gets the {against.filmGets} Mbit/s that it needs.',
      claims: [
        { value: 'callP99', below: 10 },
        { value: 'late', above: 0 },
        { value: 'filmGets', atLeast: 0.9, atMost: 1.15 },
        { value: 'against.filmGets', above: 1.8 },
      ],
    },
    {
      key: 'modem',
      title: 'A modem behind the router',
      text:
        'The scheduler is “Strict priority” again. In a real home, the router passes packets over a fast cable to a ' +
        '**modem**, which sends them over the slow link. The modem has its own FIFO queue and knows nothing about ' +
        'priorities.',
      scenario: { ...uploadsStart, set: behindModem },
      pauseAt: { at: 8000 },
      screen: { metrics: ['callP99'], chart: 'queued' },
      prediction: {
        question: 'Does the router’s scheduler still protect the voice calls?',
        options: [
          {
            label: 'No, the queue forms in the modem',
            claims: [
              { value: 'inModem', above: 200 },
              { value: 'callP99', above: 200 },
            ],
            feedback:
              'The router forwards every packet immediately, so its scheduler never has two packets to choose between.',
          },
          {
            label: 'Yes, voice still leaves the router first',
            claims: [{ value: 'callP99', below: 30 }],
            feedback:
              'Voice does leave the router immediately, but then it waits behind the uploads that are already in the ' +
              'modem.',
          },
        ],
      },
      result:
        'The router’s queues are empty, and voice packets wait **{callP99}** again. A queue forms at the ' +
        '**bottleneck**, the slowest point on the path, and a scheduler can reorder only the packets in its own ' +
        'queues.',
      claims: [
        { value: 'queued', below: 2 },
        { value: 'callP99', above: 200 },
      ],
    },
    {
      key: 'shape',
      title: 'Make the router the bottleneck',
      text:
        'A **shaper** limits how fast the router sends: each byte needs a **token**, and tokens arrive at the ' +
        '“Shaper rate”. That is now {shapedTo} of the link rate, so the modem keeps up. The queue moves back into ' +
        'the router, where the scheduler controls it.',
      scenario: { ...uploadsStart, set: { ...behindModem, shapedTo: 0.9 } },
      pauseAt: { at: 8000 },
      baseline: { title: 'without a shaper', set: { shapedTo: 0 } },
      screen: { metrics: ['served', 'callP99'], chart: 'queued' },
      controls: ['shapedTo'],
      result:
        'The modem is almost empty, and voice packets wait **{callP99}** instead of {against.callP99}. The cost is ' +
        'bandwidth: even with the bytes that the modem adds to each packet, the link is only {used} busy. A higher ' +
        'rate wastes less, but leaves a smaller safety margin.',
      claims: [
        { value: 'inModem', below: 5 },
        { value: 'callP99', below: 10 },
        { value: 'used', below: 0.95 },
        { value: 'against.callP99', above: 200 },
      ],
    },
    {
      key: 'overhead',
      title: 'A mistake: ignoring packet overhead',
      text:
        'The modem adds 38 bytes of framing to every packet, which the shaper does not count. Upload packets have ' +
        '1,500 bytes, and voice packets have 200. “Shaper rate” is {shapedTo}, which works until the number of voice ' +
        'calls rises to 50.',
      scenario: { ...moreCalls, set: { ...behindModem, uploads: 4, shapedTo: 0.95 } },
      pauseAt: { at: 10_000 },
      baseline: { title: 'with the overhead counted', set: { overhead: 38 } },
      screen: { metrics: ['callP99'], chart: 'waits' },
      prediction: {
        question: 'The shaper sends the same number of bytes per second as before. What happens?',
        options: [
          {
            label: 'The uploads slow down, and voice stays fast',
            claims: [{ value: 'callP99', below: 30 }],
            feedback:
              'The uploads do slow down, but the same bytes now travel in more packets, each with its own overhead.',
          },
          {
            label: 'The modem’s queue fills again',
            claims: [{ value: 'inModem', above: 100 }],
            feedback: 'Overhead adds 19% to a voice packet, so with many calls the real rate exceeds the link rate.',
          },
        ],
      },
      result:
        'Small packets carry more overhead per byte, so the modem receives more than it can send, and voice waits ' +
        '**{callP99}**. If “Packet overhead” tells the shaper about the extra bytes, voice waits {against.callP99} ' +
        'at the same shaper rate.',
      claims: [
        { value: 'callP99', above: 100 },
        { value: 'against.callP99', below: 10 },
      ],
    },
    {
      key: 'summary',
      title: 'Summary',
      text:
        'Uploads fill any queue, and in a FIFO queue all traffic waits behind them. A scheduler chooses which ' +
        'traffic waits. A shaper that counts the overhead keeps the queue in the router, where the scheduler can ' +
        'act. This run uses both.',
      scenario: { ...moreCalls, set: { ...behindModem, uploads: 4, shapedTo: 0.9, overhead: 38 } },
      pauseAt: { at: 9000 },
      baseline: { title: 'with FIFO and no shaper', set: { scheduler: 'fifo', shapedTo: 0 } },
      screen: { metrics: ['served', 'callP99'], chart: 'waits' },
      controls: ['scheduler', 'shapedTo', 'overhead'],
      result:
        'With 50 calls, voice packets wait **{callP99}** instead of {against.callP99}. The cost is slower uploads ' +
        'and a link that is only {used} busy. The more accurately the shaper counts bytes, the closer to the link ' +
        'rate it can run.',
      claims: [
        { value: 'callP99', below: 10 },
        { value: 'against.callP99', above: 200 },
        { value: 'uploadsGet', below: 'against.uploadsGet' },
      ],
    },
  ],
}
