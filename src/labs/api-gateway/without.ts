import { formatList } from '../../base/word-list.ts'
import type { Values } from '../../contract/param.ts'
import { defineWithout, successFigures } from '../../contract/without.ts'
import type { GatewayWorld } from './model/world.ts'
import type { params } from './params/index.ts'

/** Lists the gateway's protections that are on. */
export function listProtections({ addressRate, globalRate, guard, tries, userRate }: Values<typeof params>) {
  const isOn = { breakers: guard !== 'none', retries: tries > 1, limits: addressRate + userRate + globalRate > 0 }
  return (['breakers', 'retries', 'limits'] as const).filter((name) => isOn[name])
}

/** The same requests through a gateway that only authenticates and balances them. */
export const without = defineWithout<typeof params, GatewayWorld>({
  name(values) {
    const on = listProtections(values)
    return on.length > 0 ? formatList(on) : 'breakers, retries and limits'
  },
  set: { guard: 'none', tries: 1, addressRate: 0, userRate: 0, globalRate: 0 },
  hint: ({ flaky }, { backends }) =>
    flaky === 0 && backends.every(({ condition }) => condition === 'healthy') ? 'Break a backend.' : '',
  gains: {
    ...successFigures<typeof params, GatewayWorld>({
      noun: 'Legitimate requests',
      causes: ['noBackend', 'limitedUsers'],
      text: '{n} legitimate {request|requests} succeeded',
      margin: 2,
      offered: ({ counts }) => counts.legitimateArrivals,
      served: ({ counts }) => counts.legitimate - counts.failed,
      failures: { text: '{n} legitimate {request|requests} failed', read: ({ counts }) => counts.failed },
    }),
  },
  downsides: {
    limitedUsers: {
      label: 'Legitimate requests rate limited',
      text: '{n} legitimate {request was|requests were} rate limited',
      read: ({ counts: { failedAt } }) => failedAt.address + failedAt.user + failedAt.global,
    },
    limited: {
      label: 'Rate-limited requests',
      text: '{n} {request was|requests were} rate limited',
      read: ({ counts }) => counts.responses.limited,
      isOfAbuse: true,
    },
    retries: {
      label: 'Retries',
      isSymptom: true,
      isInternal: true,
      text: 'the backends received {n} {retry|retries}',
      read: ({ counts }) => counts.attempts - counts.firstAttempts,
    },
  },
  effects: {
    slow: {
      label: 'Slow requests',
      text: '{n} {request|requests} took over 250 ms',
      read: ({ counts }) => counts.slow,
      margin: 4,
      isNoisy: true,
    },
    abusive: {
      label: 'Abusive requests forwarded',
      isSymptom: true,
      text: 'the backends received {n} abusive {request|requests}',
      read: ({ counts }) => counts.abusiveForwarded,
      isNoisy: true,
      isInternal: true,
    },
  },
  causes: {
    failedAtBackend: {
      label: 'Requests failed at a backend',
      text: '{n} {request|requests} failed at a backend',
      read: ({ counts }) => counts.failedAt.backend,
    },
    noBackend: {
      label: 'Requests with no backend',
      text: '{n} {request|requests} found every backend ejected',
      read: ({ counts }) => counts.failedAt.balancer,
      isNoisy: true,
    },
  },
})
