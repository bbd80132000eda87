import { rateLimiting } from '../../../src/labs/rate-limiting/lab.ts'
import { describeTasks } from '../../tasks/task-contract.ts'

const REFILL = 'tokens += (now - last) * refill, last = now'
const CAP = 'tokens = min(tokens, capacity)'

/** A token bucket that runs `steps` in order before it tests its tokens. */
const bucket = (...steps: readonly string[]) => ({
  design: [
    'flowchart TD',
    '%% setpoint: 2',
    `${['In', ...steps.map((step, index) => `S${index}["${step}"]`)].join(' --> ')} --> Empty{tokens < 1?}`,
    'Empty -->|Yes| No[Send 429<br/>reject]',
    'Empty -->|No| Go[Forward<br/>tokens -= 1<br/>allow]',
  ].join('\n'),
})

await describeTasks(rateLimiting, {
  '2.1': {
    correct: [
      {
        'tokenBucket.first': '10',
        'tokenBucket.second': '6',
        'tokenBucket.third': '4',
        'slidingLog.first': '10',
        'slidingLog.second': '0',
        'slidingLog.third': '10',
        'leakyQueue.first': '11',
        'leakyQueue.second': '6',
        'leakyQueue.third': '4',
      },
    ],
    mistakes: {
      'the log frees room steadily': { answer: { 'slidingLog.second': '6' }, says: /still fill the log/ },
      'the bucket is full again': { answer: { 'tokenBucket.second': '10' }, says: /refilled for 3.2 s/ },
    },
  },
  '2.2': {
    correct: [bucket('tokens = min(10, tokens + (now - seen) / 500 ms), seen = now')],
    mistakes: {
      'no refill': {
        answer: bucket(CAP),
        says: /never regained a token/,
        at: [400, 2000],
      },
      'no cap': {
        answer: bucket(REFILL),
        says: /^One burst got \d+ requests through.*nothing capped them/,
        at: [30_000, 40_000],
      },
      'the cap comes before the refill': { answer: bucket(CAP, REFILL), says: /between the refill and the question/ },
      'nothing is rejected': {
        answer: { design: bucket(REFILL, CAP).design.replace(/^Empty -->\|Yes.*\n/m, '') },
        says: /No path decides “reject”/,
      },
    },
  },
  '2.3': {
    correct: [{ userRate: 8, addressRate: 18, globalRate: 55 }],
    mistakes: {
      'no global limit': { answer: { globalRate: 200 }, says: /only the global limit/ },
      'a user may use the whole address quota': { answer: { userRate: 50 }, says: /other users were rejected/ },
      'no per-IP limit': { answer: { addressRate: 100 }, says: /only the per-IP limit/ },
      'a per-IP limit near the global one': {
        answer: { userRate: 5, addressRate: 50, globalRate: 55 },
        says: /share one address.*yours is 50/,
      },
      'everything is rejected': { answer: { userRate: 1, addressRate: 1, globalRate: 10 }, says: /capacity unused/ },
      'the user limit is too strict': { answer: { userRate: 2 }, says: /legitimate/ },
    },
  },
})
