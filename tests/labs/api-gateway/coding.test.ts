import { apiGateway } from '../../../src/labs/api-gateway/lab.ts'
import { answers } from '../../tasks/code/answers/api-gateway.ts'
import { describeCodingTask } from '../../tasks/coding-contract.ts'

await describeCodingTask(apiGateway, {
  answers,
  bugs: {
    'it ignores the expiry': {
      replace: ['now > token.expiresAt', 'false'],
      rule: 'authentication',
      says: /an expired token/,
    },
    'it checks the scope before the expiry': {
      replace: ['now > token.expiresAt', '(now > token.expiresAt && token.scopes.includes(scope))'],
      rule: 'authentication',
      says: /an expired token that also lacked the scope.* returned "forbidden"/,
    },
    'it matches a scope as a substring': {
      replace: ['scopes.includes', 'scopes.join().includes'],
      rule: 'authorization',
      says: /whose scopes, \[.+\], lack "\w+", but admit\(\) returned "allow"/,
    },
    'it matches a scope as a prefix': {
      replace: ['includes(scope)', 'some((each) => each.startsWith(scope))'],
      rule: 'authorization',
      says: /-log"\], lack/,
    },
    'the scope is a constant': {
      replace: ['includes(scope)', "includes('orders')"],
      rule: 'authorization',
      says: /lack "invoices"/,
    },
    'it selects a backend that does not exist': {
      replace: ['this.pool.indexOf(chosen)', '3'],
      rule: 'authentication',
      says: /from 0 to 2/,
    },
    'all users share a bucket': {
      replace: ['take(user,', "take('u',"],
      rule: 'authentication',
      says: /within the limits/,
    },
    'there is no user burst': { replace: ['c.userBurst', '4'], rule: 'user-limit', says: /must pass/ },
    'forged requests drain the global limit': {
      replace: [
        "return 'unauthenticated'",
        "return this.take('*', c.globalRate, c.globalBurst, now), 'unauthenticated'",
      ],
      rule: 'order',
      says: /global-limit/,
    },
    'it routes at random': { replace: ['a.open.size <= b.open.size', 'true'], rule: 'load', says: /backend/ },
    'one error ejects a backend': { replace: ['this.config.failureThreshold', '1'], rule: 'breaker', says: /503/ },
    'an ejection never ends': {
      replace: ['this.config.recoveryTimeout', 'Infinity'],
      rule: 'recovery',
      says: /at least 15%/,
    },
  },
})
