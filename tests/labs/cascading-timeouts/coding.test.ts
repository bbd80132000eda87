import { cascadingTimeouts } from '../../../src/labs/cascading-timeouts/lab.ts'
import { answers } from '../../tasks/code/answers/cascading-timeouts.ts'
import { describeCodingTask } from '../../tasks/coding-contract.ts'

await describeCodingTask(cascadingTimeouts, {
  answers,
  bugs: {
    'the timeout is too short': { replace: ['5 * this', '2 * this'], rule: 'chain', says: /slow response/ },
    'the timeout has a fixed cap': {
      replace: ['Math.min(timeLeft,', 'Math.min(10000, timeLeft,'],
      rule: 'chain',
      says: /C takes 12 s instead of 4 s/,
    },
    'it ignores the deadline': {
      replace: ['Math.min(timeLeft,', 'Math.min(Math.max(5000, timeLeft),'],
      rule: 'deadline',
      says: /timeout of 5000 ms/,
    },
    'the backoff is negative': { replace: ['? 200', '? -1'], rule: 'deadline', says: /0 ms or more/ },
    'it rejects only expired calls': {
      replace: ['>= this.config.normalTime', '> 0'],
      rule: 'stacking',
      says: /too little time/,
    },
    'it retries at once': { replace: ['? 200', '? 0'], rule: 'error', says: /outlast/ },
    'one attempt takes all the time': { replace: ['5 * this', '500 * this'], rule: 'loss', says: /lost call/ },
    'it always retries': {
      replace: ['this.failures > 15', 'false'],
      rule: 'outage',
      says: /received \d{4} calls.*had not stopped/,
    },
    'it stops calling for good': {
      replace: [
        'return Math.min',
        'if (this.failures > 15 && this.config.normalTime < 1000) return 0\nreturn Math.min',
      ],
      rule: 'overload',
      says: /after 10 s/,
    },
    'retries stay off': {
      replace: ['this.failures = 0', 'if (this.failures <= 15) this.failures = 0'],
      rule: 'again',
      says: /after 20 s/,
    },
  },
})
