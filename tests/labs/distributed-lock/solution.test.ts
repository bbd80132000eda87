import { backoffDelay } from '../../../src/engines/backoff.ts'
import { createService, isHeld, lockOf } from '../../../src/engines/lock/service.ts'
import { acquire, expire, extend, release } from '../../../src/engines/lock/service-operations.ts'
import { createStorageRecord, tryWrite } from '../../../src/engines/lock/storage.ts'
import { distributedLock } from '../../../src/labs/distributed-lock/lab.ts'
import { clientConfigOf, lockConfigOf } from '../../../src/labs/distributed-lock/model/config.ts'
import type { LockParams } from '../../../src/labs/distributed-lock/params/index.ts'
import type * as solution from '../../../src/labs/distributed-lock/solution/distributed-lock.ts'
import { pick, STEPS, type Trial, testAgainstEngine } from '../differential.ts'

function compareService({ Lock }: typeof solution, { params, random, same, reach }: Trial<LockParams>): void {
  const { ttl } = params
  const config = lockConfigOf(params)
  const service = createService(1)
  const record = lockOf(service, 0)
  const tokens = new Map<string, number>()
  let grants: solution.Lease[] = []
  const lock = new Lock({ ttl }, (lease) => grants.push(lease))
  let now = 0
  for (let step = 0; step < STEPS; step += 1) {
    now += pick(random, [0, 0, 1, ttl / 2, ttl - 1])
    const client = 1 + random.below(4)
    const claim = { client, owner: client }
    const owner = `${client}`
    const token = (tokens.get(owner) ?? 0) - (random.bernoulli(0.1) ? 1 : 0)
    const operation = pick(random, ['acquire', 'acquire', 'extend', 'extend', 'check', 'release', 'expire'])
    const granted = service.granted
    grants = []
    if (operation === 'acquire') {
      const timeout = pick(random, [params.acquireTimeout, ttl])
      const result = acquire(service, config, 0, claim, ttl, now, timeout)
      const lease = lock.acquire(owner, now)
      if (lease) grants.push(lease)
      else if (params.waiting === 'line') lock.wait(owner, now + timeout)
      same('granted', grants[0]?.owner === owner, result === 'granted')
      reach(result)
    } else if (operation === 'extend') {
      same(
        'extended',
        lock.extend(owner, token, now),
        extend(service, config, 0, claim, token, ttl, now) === 'extended',
      )
    } else if (operation === 'check') {
      same('valid', lock.isHolder(owner, token, now), extend(service, config, 0, claim, token, 0, now) === 'valid')
    } else if (operation === 'release') {
      lock.release(owner, now)
      reach(release(service, config, 0, claim, now))
    } else {
      lock.expire(now)
      expire(service, config, 0, now)
    }
    reach(service.trail)
    if (service.woken.length > 0) reach('handed to a waiter')
    const expected = { owner: `${record.owner}`, token: record.token, expiresAt: record.deadline }
    same('grants', JSON.stringify(grants), JSON.stringify(service.granted > granted ? [expected] : []))
    for (const lease of grants) tokens.set(lease.owner, lease.token)
    same('held', lock.isHolder(`${record.client}`, record.token, now), isHeld(record))
  }
}

function compareStorageAndBackoff({ FencedStorage, retryDelay }: typeof solution, trial: Trial<LockParams>): void {
  const { params, random, same, reach } = trial
  const record = createStorageRecord()
  const storage = new FencedStorage<number>(params.fencing !== 'none')
  const backoff = { base: params.backoffBase, max: params.backoffLongest }
  for (let step = 0; step < 40; step += 1) {
    const token = 1 + Math.floor(step / 4) + random.below(3)
    const stale = token < record.highest
    const accepted = tryWrite(record, params.fencing, step, token, 0)
    same('write accepted', storage.write(step, token), accepted)
    same('stored value', storage.value, record.client)
    reach(`${stale ? 'stale' : 'current'} write ${accepted ? 'accepted' : 'rejected'}`)
    const draw = random.uniform()
    same('retry delay', retryDelay(backoff, step, draw), backoffDelay(clientConfigOf(params, 0), step, 0, draw))
  }
}

testAgainstEngine(distributedLock, 'distributed-lock', {
  compare(module: typeof solution, trial: Trial<LockParams>) {
    compareService(module, trial)
    compareStorageAndBackoff(module, trial)
  },
  branches: [
    ...'acquires checks checksAgain valid stillValid refuses refusesAgain extends prolongs invalid'.split(' '),
    ...'releases expires frees reclaims granted held queued released left notHolder'.split(' '),
    'handed to a waiter',
    'current write accepted',
    'stale write accepted',
    'stale write rejected',
  ],
  bugs: [
    ['now >= this.lease.expiresAt', 'now > this.lease.expiresAt'],
    ['if (this.lease?.owner === owner) this.free', 'if (this.lease) this.free'],
    [' && this.lease.token === token', ''],
    ['now >= deadline', 'now > deadline'],
    ['token < this.highestToken', 'token <= this.highestToken'],
    ['Math.min(attempt, 30)', 'attempt'],
  ],
})
