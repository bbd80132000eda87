import { formatCount, formatDuration, formatRoundedDuration } from '../../base/units.ts'
import { createBeatRules, type Instant, type LabBeats, type Outcomes, type Wording } from '../../contract/beats.ts'
import { notRenewing, twoLeaders } from './captions/election.ts'
import type { LockCondition } from './captions/index.ts'
import { partRegistry } from './diagrams/parts.ts'
import type { Obstacle } from './model/obstacles.ts'
import { type LockWorld, recordsRequestedTtl } from './model/world.ts'
import type { params } from './params/index.ts'

type Run = Instant<typeof params, LockWorld>

const { client: clients, election, life, storage } = partRegistry.parts
const { onCaption, onEvent, onState } = createBeatRules<typeof params, LockWorld>()

const setbacks: Partial<Record<Obstacle, string>> = {
  crash: 'had crashed and could not renew its lock',
  pause: 'was paused and could not renew its lock',
  partition: 'was cut off and could not renew its lock',
}

const isPaused = ({ now, world }: Run, client: number): boolean => now < (world.actors[client - 1]?.pausedUntil ?? 0)
const holderOf = ({ world }: Run): number => world.groundTruth.holder[0]!
const isOrphaned = ({ world }: Run): boolean => world.groundTruth.orphanedAt[0]! >= 0

/** Whether a holder was paused, every client runs again, and no lock was lost meanwhile. */
const hasOutlastedPause = (run: Run): boolean =>
  run.follows('frozen') &&
  run.world.actors.every(({ pausedUntil }) => pausedUntil <= run.now) &&
  run.world.totals.falseExpiries === run.before.totals.falseExpiries &&
  run.since(life.expires, life.forgets, life.snatches, clients.crashes) === 0

/** An expiry after a crash is the lock's remedy, and any other is a hazard, so each is a beat of its own. */
const onExpiry = (isCrash: boolean) =>
  onEvent([life.expires], { key: 'expired', role: 'response', row: 'signal' }, ({ client }, run) => {
    const loss = run.world.actors[client - 1]?.obstacles.lockLoss
    const [obstacle] = loss?.obstacles ?? []
    const isTtlTooShort = loss && loss.ttl > 0 && run.params.heartbeat >= loss.ttl
    const cause =
      (obstacle && setbacks[obstacle]) ??
      (isTtlTooShort ? 'had a TTL that ended before its next heartbeat' : 'did not renew its lock in time')
    const hadEarlierTtl = loss && loss.ttl > 0 && recordsRequestedTtl(run.world) && loss.ttl !== run.params.ttl
    const effect = hadEarlierTtl
      ? `Its TTL was still ${formatDuration(loss.ttl)}, not ${formatDuration(run.params.ttl)}.`
      : !isCrash && isPaused(run, client)
        ? 'It does not know that.'
        : 'That frees it for other clients.'
    return (
      (obstacle === 'crash') === isCrash && [
        `Client ${client}’s lock expired.`,
        `Client ${client} ${cause}, so the lock **expired**. ${effect}`,
      ]
    )
  })

function describeSafety(run: Run): string {
  const conflicts = run.since(storage.conflicts)
  const rejected = run.since(storage.rejects)
  if (conflicts > 0) return `The storage has accepted ${formatCount(conflicts, 'stale writes')}.`
  if (run.world.totals.conflicts > 0) return 'No further writes have conflicted.'
  if (rejected > 0 && run.params.fencing === 'none') return 'With fencing off, nothing would now reject a stale write.'
  return rejected > 0
    ? `The storage has rejected ${formatCount(rejected, 'stale writes')}, so the data is safe.`
    : 'No writes have conflicted so far.'
}

const tell = (run: Run, title: string, text: string, object = 'lock'): Wording => [
  title,
  `${text} ${describeSafety(run)}`,
  object,
]

const tellVacancy = (_: unknown, run: Run): Wording =>
  tell(run, 'There is no leader.', 'There is **no leader** until a candidate finds the lease free or expired.')

const outcomes: Outcomes<typeof params, LockWorld, LockCondition> = {
  holding({ isReleaseMissing, owner, pauseLeft, user }, run) {
    if (isReleaseMissing)
      return tell(
        run,
        'The lock is blocked.',
        `The release of client ${owner} **has not arrived**, so the lock stays taken.`,
      )
    const object = `client-${user}`
    if (user > 0 && user !== owner)
      return tell(
        run,
        `Client ${user} has lost its lock.`,
        `Client ${user} **thinks it holds** a lock that ${owner > 0 ? `client ${owner} now has` : 'it has lost'}.`,
        object,
      )
    if (pauseLeft > 0)
      return tell(run, `Client ${user} is paused.`, `Client ${user} is **paused**, and still holds the lock.`, object)
    if (hasOutlastedPause(run))
      return tell(
        run,
        'The lock outlasted the pause.',
        'The pause ended **before the TTL** ran out, so the holder kept its lock.',
      )
    return tell(run, 'Clients take turns.', 'The lock goes to **one client at a time**.', 'storage')
  },
  orphaned: (_, run) =>
    tell(
      run,
      'The lock is blocked.',
      'The crashed client **still holds** the lock, and blocks the others until it expires.',
    ),
  corrupted: ({ conflicts }) => [
    'The data may be corrupt.',
    `The storage has **accepted ${formatCount(conflicts, 'stale writes')}**, ` +
      'made after the writer had lost the lock. The lock did not protect the data.',
    'storage',
  ],
  gaveUp: ({ gaveUp }, run) =>
    tell(
      run,
      'Clients wait too long.',
      `Clients have **given up** waiting for the lock ${gaveUp === 1 ? 'once' : `${gaveUp} times`}.`,
      'clients',
    ),
  expiring: (_, run) =>
    tell(
      run,
      'Locks expire while in use.',
      run.params.pauseRate > 0
        ? 'Random pauses continue, and a long one lets a held lock **expire**.'
        : 'The work outlasts the TTL, so locks can **expire while in use**.',
    ),
  twoLeaders: (_, run) => tell(run, 'Two clients act as leader.', '**Two clients** act as leader.', 'clients'),
  stopped: tellVacancy,
  leaderless: tellVacancy,
  leaderPaused: ({ leader }, run) =>
    tell(
      run,
      'The leader is paused.',
      `Client ${leader} is the leader, but is **paused** and does no work.`,
      `client-${leader}`,
    ),
  notRenewing: ({ leader }, run) =>
    tell(
      run,
      'The leader cannot renew.',
      `Client ${leader} leads, but **cannot renew** its lease.`,
      `client-${leader}`,
    ),
  leading: ({ leader }, run) =>
    tell(run, 'There is one leader.', `Client ${leader} is the **only leader**.`, `client-${leader}`),
}

export const beats: LabBeats<typeof params, LockWorld> = {
  buttons: {
    pause: [
      'paused a client',
      'a pause was aimed at a client',
      'The pause begins once a client holds the lock. Only that holder should write to the shared storage.',
      'clients',
    ],
    crash: [
      'crashed a client',
      'a client crashed',
      'The crash is aimed at the holder of the lock, or at the next holder if it is free.',
      'clients',
    ],
    cut: [
      'cut off the lock’s holder',
      'the lock’s holder was cut off',
      'It cannot reach the lock service, but can still write.',
      'clients',
    ],
    heal: ['healed the network', 'the network healed', 'Every client can reach the lock service again.', 'lock'],
  },
  targets: {
    pause: [
      'client',
      (client) => [
        `paused client ${client}`,
        `client ${client} was paused`,
        `client-${client}`,
        'It freezes for a while, as in a long garbage collection.',
      ],
    ],
    crash: [
      'client',
      (client) => [
        `crashed client ${client}`,
        `client ${client} crashed`,
        `client-${client}`,
        'It stops without telling the lock service.',
      ],
    ],
    cut: ['client', (client) => [`cut off client ${client}`, `client ${client} was cut off`, `client-${client}`]],
  },
  settings: {
    workTime: ['Each client keeps the lock for that long, while the others wait.', 'clients'],
    pauseRate: ['Clients freeze at random that often, as in a garbage collection.', 'clients'],
    ttl: ['A new lock expires after that long, unless its holder renews it.', 'lock'],
    heartbeat: ['That is how often a holder renews its lock.', 'lock'],
    thinkTime: ['A client is idle for about that long between two jobs.', 'clients'],
    fencing: ['That check lets the storage reject a former holder’s writes.', 'storage'],
  },
  mechanism: {
    object: 'lock',
    purpose: () => [
      'The lock guards the storage.',
      'A **lock** lets one client at a time write to the storage. It expires only if its holder does not renew it in time.',
    ],
    rules: [
      onEvent([storage.conflicts], { role: 'harm', object: 'storage' }, ({ client, holder }) => [
        'The storage accepted a stale write.',
        `Client ${client} wrote after the lock had passed to client ${holder}. ` +
          'The storage **accepted** this stale write, which can overwrite newer data.',
      ]),
      onEvent(
        [storage.rejects],
        { role: 'response', object: 'storage', row: 'result' },
        ({ client, highest, token }) => [
          'The storage rejected a stale write.',
          `Client ${client} wrote after losing the lock. Its fencing token was ${token}, ` +
            `but the storage had seen ${highest}, so it **rejected** the write.`,
        ],
      ),
      onExpiry(false),
      onExpiry(true),
      onEvent(
        [clients.crashes],
        { role: 'harm', row: 'response' },
        ({ client }, run) =>
          run.params.service !== 'election' &&
          !run.world.groundTruth.holder.includes(client) && [
            'The crash blocked no lock.',
            `The crash hit client ${client}, which did **not hold** the lock at that moment. ` +
              'It abandons its work, and the others carry on.',
            `client-${client}`,
          ],
      ),
      onEvent([life.snatches], { role: 'harm' }, ({ client, holder }) => [
        'The wrong client freed the lock.',
        `A **late release** from client ${client} freed the lock of client ${holder}, ` +
          'because the service does not check who owns it.',
      ]),
      onEvent([life.forgets], { key: 'expired', role: 'harm' }, ({ client }) => [
        'The service forgot the lock.',
        `The lock service restarted and **forgot** that client ${client} holds the lock. It can grant the same lock again.`,
      ]),
      onCaption(twoLeaders, { role: 'harm', object: 'clients' }, ({ leader, rival }) => [
        'Two clients act as leader.',
        `Clients ${leader} and ${rival} **both act as leader**. One has lost the lease, but has not stopped yet.`,
      ]),
      onEvent([election.wins], { role: 'response' }, ({ client }) => [
        `Client ${client} became leader.`,
        `Client ${client} found the lease, the right to lead, free or expired. It took the lease and **became leader**.`,
      ]),
      onEvent([election.stops], { role: 'response' }, ({ client }) => [
        'The leader stopped.',
        `Client ${client} could not renew its lease before its deadline, so it **stopped leading**.`,
      ]),
      onCaption(notRenewing, { role: 'harm' }, ({ leader }) => [
        'The leader cannot renew.',
        `Client ${leader} **cannot renew** its lease, the right to lead. It keeps working until its deadline.`,
      ]),
      onEvent([clients.givesUp], { role: 'harm', row: 'response' }, ({ client, waited }, run) => [
        'A client gave up.',
        `Client ${client} waited ${formatRoundedDuration(waited)} without getting the lock, and **gave up**. ` +
          (holderOf(run) > 0 ? `Client ${holderOf(run)} held it at that moment.` : 'Its work was not done.'),
        `client-${client}`,
      ]),
      onState(
        { role: 'harm', row: 'signal', isDetail: true },
        (run) =>
          isOrphaned(run) &&
          holderOf(run) > 0 && [
            'A crashed client holds the lock.',
            `Client ${holderOf(run)} crashed **without releasing** the lock. ` +
              'The lock service cannot tell, so everyone else must wait until the lock expires.',
          ],
      ),
      onState(
        { key: 'frozen', role: 'harm', row: 'response', isDetail: true },
        (run) =>
          isPaused(run, holderOf(run)) && [
            'The holder froze.',
            `Client ${holderOf(run)} is **paused** while it holds the lock. ` +
              'The lock has a time limit, which keeps running while the others must wait.',
            `client-${holderOf(run)}`,
          ],
      ),
      onEvent(
        [clients.obtains],
        { after: 'expired', role: 'response', isDetail: true },
        ({ client, token }, run) =>
          holderOf(run) === client && [
            `Client ${client} got the lock.`,
            `Client ${client} **got the lock**.` +
              (run.params.fencing === 'none'
                ? ''
                : ` Each grant has a higher number, called a fencing token. This one is ${token}.`),
            `client-${client}`,
          ],
      ),
      onEvent(
        [life.prolongs],
        { role: 'response', row: 'signal', isDetail: true },
        ({ client }, run) =>
          run.params.workTime > run.params.ttl && [
            'The holder renewed its lock.',
            'The work takes longer than the lock lasts, ' +
              `so client ${client} keeps **renewing** it with heartbeats. Nobody else can have it meanwhile.`,
          ],
      ),
    ],
    outcomes,
  },
}
