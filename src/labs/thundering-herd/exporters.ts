import type { Millis } from '../../base/units.ts'
import type { Exporter } from '../../contract/tools.ts'
import { applicable, fileText, formatSeconds } from '../../formats/export.ts'
import { compared, TESTED_NGINX, validated } from '../../formats/export-evidence.ts'
import { type params, resolveCacheSettings } from './params.ts'

type Rules = ReturnType<typeof resolveCacheSettings>
type Export = Exporter<typeof params>

/** Features that an export target may not support, each with a test for whether it is enabled. */
const features = {
  jitter: ['TTL jitter', (rules) => rules.ttlJitter > 0],
  chance: ['probabilistic early refresh', (rules) => rules.early === 'chance'],
  age: ['early refresh by age', (rules) => rules.early === 'age'],
  grace: ['the grace period', (rules) => rules.grace > 0],
  onError: ['stale if error', (rules) => rules.staleIfError > 0],
  lease: ['leases', (rules) => rules.scope === 'lease'],
  pause: ['a pause after an error', (rules) => rules.refreshPause > 0],
  coalescing: ['request coalescing', (rules) => rules.scope !== 'none'],
  uncoalesced: ['reads without coalescing', (rules) => rules.scope === 'none'],
  shared: ['a lock shared by several processes', (rules) => rules.scope === 'shared' && rules.servers > 1],
  failFast: ['failing blocked readers immediately', (rules) => rules.scope !== 'none' && rules.followers === 'refused'],
  lockWait: ['the lock wait timeout', (rules) => rules.scope !== 'none' && rules.followerPatience > 0],
} satisfies Record<string, [string, (rules: Rules) => boolean]>

/** Creates an exporter whose limitations are the enabled features that are not in `supported`. */
const target = (
  label: string,
  language: Export['language'],
  supported: readonly (keyof typeof features)[],
  lines: (rules: Rules) => readonly (string | undefined)[],
): Export => ({
  key: label.toLowerCase(),
  label,
  language,
  text: (values) => fileText(lines(resolveCacheSettings(values))),
  limitations: (values) =>
    Object.entries(features)
      .filter(
        ([key, [, isUsed]]) =>
          isUsed(resolveCacheSettings(values)) && !supported.some((candidate) => candidate === key),
      )
      .map(([, [feature]]) => `This file cannot express ${feature}.`),
})

const wholeSeconds = (time: Millis): number => Math.ceil(time / 1000)

/** NGINX can coalesce the refreshes of an expired entry only with `proxy_cache_use_stale updating`. */
const needsUpdating = ({ grace, guards, scope }: Rules): boolean => grace > 0 || (scope !== 'none' && guards === 'all')

const useStale = (rules: Rules): string =>
  applicable(
    needsUpdating(rules) && 'updating',
    rules.staleIfError > 0 && 'error timeout http_500 http_502 http_503 http_504',
  ).join(' ') || 'off'

export const exporters: readonly Export[] = [
  {
    ...target('NGINX', 'nginx', ['grace', 'onError', 'coalescing', 'uncoalesced', 'shared', 'lockWait'], (rules) => [
      '# Requests are coalesced within one NGINX instance.',
      needsUpdating(rules) && rules.grace === 0
        ? '# proxy_cache_lock ignores expired entries, so readers get the stale value during a refresh instead of waiting.'
        : undefined,
      'location / {',
      '  proxy_pass http://backend;',
      '  proxy_cache hot; # a keys_zone of proxy_cache_path',
      `  proxy_cache_valid 200 ${wholeSeconds(rules.ttl)}s;`,
      `  proxy_cache_lock ${rules.scope === 'none' || rules.guards === 'stale' ? 'off' : 'on'}; # for absent entries only`,
      `  proxy_cache_lock_age ${rules.lockTtl}ms;`,
      `  proxy_cache_lock_timeout ${rules.followerPatience || rules.patience}ms;`,
      `  proxy_cache_use_stale ${useStale(rules)}; # no time limit; "updating" guards expired entries`,
      `  proxy_cache_background_update ${rules.background ? 'on' : 'off'};`,
      '}',
    ]),
    evidence: compared(TESTED_NGINX),
  },
  {
    ...target('Varnish', 'vcl', ['grace', 'coalescing', 'shared'], ({ grace, ttl }) => [
      '# Varnish collapses the requests of one instance, and refreshes in the background during grace.',
      'sub vcl_backend_response {',
      '  # Never cache an error or let it replace a stale value.',
      '  if (beresp.status >= 500) {',
      '    if (bereq.is_bgfetch) { return (abandon); }',
      '    set beresp.uncacheable = true;',
      '    return (deliver);',
      '  }',
      `  set beresp.ttl = ${formatSeconds(ttl)};`,
      `  set beresp.grace = ${formatSeconds(grace)};`,
      '  set beresp.keep = 0s; # only for conditional requests',
      '}',
    ]),
    evidence: compared('Varnish 7.1.1'),
  },
  target('Caffeine', 'java', ['age', 'grace', 'coalescing'], ({ early, grace, refreshAfter, ttl }) => [
    '// Loads are coalesced per process, not across processes. Refreshes run in the background.',
    'LoadingCache<Key, Value> cache = Caffeine.newBuilder()',
    `    .expireAfterWrite(Duration.ofMillis(${ttl + grace}))`,
    early === 'age' || grace > 0
      ? `    .refreshAfterWrite(Duration.ofMillis(${early === 'age' ? Math.min(ttl, refreshAfter || 1) : ttl}))`
      : undefined,
    '    .build(key -> recompute(key));',
  ]),
  target('Cache-Control', 'shell', ['grace', 'onError', 'uncoalesced'], ({ grace, staleIfError, ttl }) => [
    '# Send this header with successful responses only. Whether requests are collapsed is up to the cache.',
    `Cache-Control: max-age=${wholeSeconds(ttl)}, stale-while-revalidate=${wholeSeconds(grace)}, ` +
      `stale-if-error=${wholeSeconds(staleIfError)}`,
  ]),
  {
    ...target('Redis', 'shell', ['coalescing', 'shared'], ({ lockTtl, poll, ttl }) => [
      '# One shared lock, released by its owner only. The others poll.',
      'owner=$(uuidgen)',
      'until value=$(redis-cli GET hot) && [ -n "$value" ]; do',
      `  if [ "$(redis-cli SET hot:lock "$owner" NX PX ${lockTtl})" = OK ]; then`,
      '    # Read again: the previous owner may have stored the value since the miss.',
      '    value=$(redis-cli GET hot)',
      `    [ -n "$value" ] || { value=$(recompute) && redis-cli SET hot "$value" PX ${ttl}; }`,
      '    result=$?',
      `    redis-cli EVAL 'if redis.call("GET", KEYS[1]) == ARGV[1] then redis.call("DEL", KEYS[1]) end' 1 hot:lock "$owner"`,
      '    [ "$result" = 0 ] || exit "$result" # do not retry a failing database in a tight loop',
      '    break',
      `  else sleep ${poll / 1000}; fi`,
      'done',
    ]),
    evidence: compared('Redis 7.0.15'),
  },
  {
    ...target(
      'memcached',
      'shell',
      ['age', 'lease', 'coalescing', 'shared'],
      ({ early, lockTtl, refreshAfter, ttl }) => [
        '# Read. The client must check the flags: W means recompute, Z means that another client is recomputing.',
        `mg hot v c N${wholeSeconds(lockTtl)}` +
          (early === 'age' && refreshAfter < ttl ? ` R${wholeSeconds(ttl - refreshAfter)}` : ''),
        '# Store with the CAS value from that read. This fails if a write has deleted the key (md hot).',
        `ms hot <length> T${wholeSeconds(ttl)} C<cas>`,
        '# If recomputing a miss fails, release the lease. Otherwise other clients wait until it expires.',
        'md hot C<cas>',
      ],
    ),
    evidence: validated('memcached 1.6'),
  },
  target('singleflight', 'go', ['coalescing'], ({ patience, ttl }) => [
    '// On a miss, runs one query per process. All waiters share its result or error.',
    'value, err, _ := group.Do(key, func() (any, error) {',
    '\t// Read again: another call may have stored the value since the miss.',
    '\tif value, ok := cache.Get(key); ok {',
    '\t\treturn value, nil',
    '\t}',
    '\t// Detach the context, so that the first caller cannot cancel the query for all waiters.',
    `\tctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), ${patience}*time.Millisecond)`,
    '\tdefer cancel()',
    `\treturn recomputeAndStore(ctx, key, ${ttl}*time.Millisecond)`,
    '})',
  ]),
]
