import { etcdLease, grantedTtl } from '../../../engines/lock/lease.ts'
import { fileText, formatComments, goDuration } from '../../../formats/export.ts'
import { fencingNotes, type LockSettings } from './settings.ts'

/** The lease TTL in whole seconds, raised to etcd's default minimum if needed. */
export const leaseSeconds = (settings: LockSettings): number => grantedTtl(etcdLease, settings.ttl) / 1000

function notesOf(settings: LockSettings): readonly string[] {
  const notes: string[] = []
  const seconds = leaseSeconds(settings)
  if (seconds * 1000 !== settings.ttl) {
    notes.push(`etcd TTLs are whole seconds, with a default minimum of 2 s, so ${settings.ttl} ms became ${seconds} s.`)
  }
  notes.push(
    settings.heartbeat === 0
      ? 'A session always sends keep-alives. For a lease without heartbeats, use the clientv3 lease API directly.'
      : 'A session sends a keep-alive every third of its TTL. The interval is not configurable.',
  )
  notes.push('Waiting clients queue by watching the preceding key, so backoff settings do not apply.')
  return [...notes, ...fencingNotes(settings, 'the creation revision')]
}

const locking = ({ acquireTimeout }: LockSettings): readonly string[] =>
  acquireTimeout === 0
    ? ['\tif err := mutex.TryLock(context.Background()); err != nil {', '\t\treturn err', '\t}']
    : [
        '\twaiting, cancel := context.WithTimeout(context.Background(), acquireTimeout)',
        '\tdefer cancel()',
        '\tif err := mutex.Lock(waiting); err != nil {',
        '\t\treturn err',
        '\t}',
      ]

const constants = (settings: LockSettings): readonly string[] =>
  settings.acquireTimeout === 0
    ? [`const ttlSeconds = ${leaseSeconds(settings)}`]
    : [
        'const (',
        `\tttlSeconds     = ${leaseSeconds(settings)}`,
        `\tacquireTimeout = ${goDuration(settings.acquireTimeout)}`,
        ')',
      ]

/** Generates a Go function that runs work under an etcd lock with a fencing token. */
export const exportEtcd = (settings: LockSettings): string =>
  fileText([
    'package lock',
    '',
    'import (',
    '\t"context"',
    ...(settings.acquireTimeout === 0 ? [] : ['\t"time"']),
    '',
    '\tclientv3 "go.etcd.io/etcd/client/v3"',
    '\t"go.etcd.io/etcd/client/v3/concurrency"',
    ')',
    '',
    ...formatComments('//', notesOf(settings)),
    '',
    ...constants(settings),
    '',
    '// Hold runs work under the lock and cancels its context when the lease ends. Send the token with every write.',
    '// For writes to etcd itself, use a transaction with owner as its condition.',
    'func Hold(client *clientv3.Client, name string,',
    '\twork func(ctx context.Context, token int64, owner clientv3.Cmp) error) error {',
    '\tsession, err := concurrency.NewSession(client, concurrency.WithTTL(ttlSeconds))',
    '\tif err != nil {',
    '\t\treturn err',
    '\t}',
    '\tdefer session.Close()',
    '\tmutex := concurrency.NewMutex(session, "/locks/"+name)',
    ...locking(settings),
    '\tdefer mutex.Unlock(context.Background())',
    '\tkey, err := client.Get(context.Background(), mutex.Key())',
    '\tif err != nil {',
    '\t\treturn err',
    '\t}',
    '\tif len(key.Kvs) == 0 {',
    '\t\treturn concurrency.ErrSessionExpired',
    '\t}',
    '\tworking, stop := context.WithCancel(context.Background())',
    '\tdefer stop()',
    '\tgo func() {',
    '\t\tselect {',
    '\t\tcase <-session.Done():',
    '\t\t\tstop()',
    '\t\tcase <-working.Done():',
    '\t\t}',
    '\t}()',
    '\treturn work(working, key.Kvs[0].CreateRevision, mutex.IsOwner())',
    '}',
  ])
