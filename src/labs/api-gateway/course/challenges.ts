import type { Challenge } from '../../../contract/challenge.ts'
import type { params } from '../params/index.ts'

const seeds = [1, 2, 3]
const goals = (hurt: number) => [
  { probe: 'hurtShare', atMost: hurt },
  { probe: 'slowShare', atMost: 0.01 },
]
const HERDING =
  'This load balancer sends every request to the backend that was fastest so far, which overloads one ' +
  'backend after another.'
const usual = {
  arrivalRate: 240,
  backends: 6,
  workers: 4,
  verifyCost: 0.2,
  serviceTime: 40,
  serviceDistribution: 'exponential',
  posts: 0.1,
} as const

/** Tuning challenges, each evaluated over several seeds. */
export const challenges: readonly Challenge<typeof params>[] = [
  {
    key: 'three',
    title: 'Survive three faulty backends',
    text:
      'Of eight backends, one fails, one hangs and one slows down. ' +
      'Keep errors within 0.1% and p99 latency within 250 ms.',
    fixed: { ...usual, arrivalRate: 420, users: 60, backends: 8, flaky: 0.005, slowFactor: 8 },
    acts: [
      { at: 8000, do: 'break' },
      { at: 14_000, set: { backend5: 'silent' } },
      { at: 20_000, set: { backend7: 'slow' } },
      { at: 40_000, do: 'heal' },
    ],
    seeds,
    until: 45_000,
    goals: goals(0.001),
    controls: ['balance', 'guard', 'tries', 'tryTimeout'],
    screen: { chart: 'hurt', diagram: 'tries' },
    explain(missed, { tries, tryTimeout, guard, balance }) {
      if (missed === 'hurtShare' && tries === 1)
        return (
          'With a single attempt, every request ' +
          'that meets a faulty backend or a failed connection reaches its user as an error.'
        )
      if (missed === 'hurtShare' && tryTimeout < 200)
        return 'A per-try timeout of {tryTimeout} also cancels attempts that a healthy backend would have completed.'
      if (missed === 'hurtShare' && guard === 'none')
        return (
          'Without a passive health check, the faulty backends keep getting requests, ' +
          'and retries cannot rescue them all.'
        )
      if (missed === 'hurtShare' && guard === 'nginx')
        return (
          'This passive check removes a backend after a single failure, so occasional connection errors take ' +
          'out the healthy ones too.'
        )
      if (missed === 'hurtShare' && guard === 'outlier')
        return (
          'Outlier detection may eject only a small share of the backends, so a faulty one stays in the pool ' +
          'and keeps failing requests.'
        )
      if (balance === 'latency') return HERDING
      if (missed === 'hurtShare')
        return (
          'Too many requests reached a faulty backend before its breaker opened, and retries did not rescue ' +
          'them all. A balancer that notices a growing backlog avoids a hung backend sooner.'
        )
      if (balance !== 'peakEwma')
        return (
          'This load balancer ignores response times, ' +
          'so it keeps choosing the backend that is slow but does not fail.'
        )
      return 'Too many requests waited at a slow, hung or busy backend. An attempt can wait there for {tryTimeout}.'
    },
    hint:
      'A breaker detects only failures. Which load balancing algorithm avoids a backend that is slow but still ' +
      'responds? With several faulty backends, a single retry can also fail.',
    solution: { balance: 'peakEwma', tries: 3 },
    explanation:
      'Each fault needs its own defence. Breakers remove the failing and hung backends, Peak EWMA avoids the ' +
      'slow one, and retries rescue the requests that meet a fault first.',
    further: [
      {
        title: 'At most 1.35 attempts per request if 35% of connections fail',
        fixed: { flaky: 0.35 },
        acts: [],
        until: 10_000,
        goals: [{ probe: 'cost', atMost: 1.35 }],
        misses: [
          {
            text: 'Retries hide three faulty backends, but they multiply the load when all backends are faulty.',
          },
        ],
      },
    ],
  },
  {
    key: 'poison',
    title: 'Contain poison requests',
    text:
      'A poison request arrives every 12 s, 1% of connections fail, and two backends are down for 15 s. Keep ' +
      'errors within 0.2% and p99 latency within 250 ms.',
    background: '**Retry on** selects the kinds of failure after which the gateway tries another backend.',
    fixed: { ...usual, flaky: 0.01, poisonEvery: 12_000, crashTime: 4000 },
    acts: [
      { at: 30_000, set: { backend1: 'refuses', backend2: 'refuses' } },
      { at: 45_000, do: 'heal' },
    ],
    seeds,
    until: 58_000,
    goals: goals(0.002),
    controls: ['retryOn', 'tries', 'balance'],
    screen: { chart: 'usable', diagram: 'tries' },
    explain(missed, { tries, retryOn }) {
      if (missed === 'hurtShare' && tries === 1)
        return 'With a single attempt, every failed connection reaches its user as an error.'
      if (tries > 1 && retryOn !== 'connect')
        return 'A poison request crashes its backend. This retry rule sends it on to another backend, which crashes too.'
      if (missed === 'hurtShare')
        return (
          'Each poison request crashes only one backend, but the requests in flight there fail with it, as do those ' +
          'whose {tries} attempts all fail to connect.'
        )
      return 'While backends were down, requests queued at the remaining ones. The load balancer decides how evenly.'
    },
    hint: 'Which type of failure cannot have been caused by the request itself? Retry only that type.',
    solution: { retryOn: 'connect', tries: 3, balance: 'leastConnections' },
    explanation:
      'A request whose connection failed reached no backend, so it is safe to retry. A poison request is not ' +
      'retried, and crashes only one backend.',
  },
  {
    key: 'accounts',
    title: 'Stop two kinds of flood',
    text:
      'An attacker floods from 40 accounts, then one user floods from an IP address shared with 15 others. Keep ' +
      'errors within 1% and p99 latency within 250 ms.',
    background:
      'Each address has a token bucket of size **IP burst**, refilled at the **IP limit**. The **filter order** ' +
      'decides whether it is charged before the user’s bucket, or only if both have a token.',
    fixed: { ...usual, users: 60, officeUsers: 15, pageLoad: 12 },
    acts: [
      { at: 5000, set: { accountsRate: 600 } },
      { at: 25_000, set: { noisyRate: 150 } },
    ],
    seeds,
    until: 40_000,
    goals: goals(0.01),
    controls: ['gateOrder', 'addressRate', 'addressBurst', 'userRate', 'balance'],
    screen: { chart: 'answers', diagram: 'gates' },
    explain(missed, { addressRate, userRate, gateOrder, addressBurst, balance }, { failed = 0, offered = 0 }) {
      if (addressRate === 0 && userRate === 0)
        return 'Without a limit, both floods reach the backends and crowd out legitimate requests.'
      if (addressRate === 0 && userRate >= 10)
        return (
          'Each of the attacker’s 40 accounts gets its own user limit. Nothing limits their shared IP address, so ' +
          'together they overload the backends.'
        )
      if (balance === 'latency') return HERDING
      const isOverloaded = failed > 0.02 * offered
      if (isOverloaded && gateOrder === 'kong')
        return (
          'In this filter order, the IP limit does not hold back authenticated requests, so the attacker’s 40 ' +
          'accounts overload the backends.'
        )
      if (isOverloaded)
        return (
          'The limits admit more of the floods than the backends can serve beside the normal traffic, so ' +
          'legitimate requests fail too. Each flooding address gets its whole IP burst, and then its whole IP ' +
          'limit.'
        )
      if (missed === 'hurtShare' && addressRate > 0 && addressBurst < 24)
        return (
          'An IP burst of {addressBurst} is too small for page loads of 12 requests at once, so legitimate ' +
          'users are rejected.'
        )
      if (missed === 'hurtShare' && addressRate > 0 && addressRate <= 150 && gateOrder === 'twoWalls')
        return (
          'The IP limit is charged first, so the flooding user spends the quota of the 15 others at that address, ' +
          'even with requests that the user limit then rejects.'
        )
      if (missed === 'slowShare')
        return 'The limits let enough of the floods through for legitimate requests to queue at the backends.'
      if (addressRate >= 60 && (gateOrder !== 'together' || userRate === 0 || userRate > 40))
        return (
          'No user limit stops the flooding user before the IP limit is charged, so that user spends the quota ' +
          'of the 15 others at the address.'
        )
      return (
        'The limits are too tight for legitimate traffic. A user sends about 4 requests per second in bursts ' +
        'of 12, and 15 users share one address with the flooding one.'
      )
    },
    hint: 'You need two limits. Does a request rejected by the second limit still consume quota from the first?',
    solution: { gateOrder: 'together', addressRate: 100, addressBurst: 50, userRate: 15, balance: 'leastConnections' },
    explanation:
      'The IP limit stops many accounts at one address, and the user limit stops one account. A request is ' +
      'charged only if both allow it, so a flood cannot spend its neighbours’ quota.',
  },
]
