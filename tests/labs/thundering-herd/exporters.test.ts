import { spawnSync } from 'node:child_process'
import { expect, test } from 'vitest'
import { thunderingHerd } from '../../../src/labs/thundering-herd/lab.ts'
import { exporterOf } from '../exporting.ts'
import { withTools } from '../with-tools.ts'

const lab = await withTools(thunderingHerd)

const exported = exporterOf(lab)

test('Varnish handles errors before it sets the TTL', () => {
  const { text, limitations } = exported('varnish', { profile: 'varnish' })
  expect(text).toMatch(/status >= 500.*is_bgfetch.*abandon.*uncacheable = true.*return \(deliver\).*beresp.ttl/s)
  expect(limitations).toEqual([])
})

test('NGINX coalesces the refreshes of an expired entry if the simulated lock does', () => {
  expect(exported('nginx', { scope: 'shared' }).text).toContain('proxy_cache_use_stale updating;')
  expect(exported('nginx', { profile: 'nginx' }).text).toContain('proxy_cache_use_stale off;')
})

test('Caffeine refreshes by age', () => {
  expect(exported('caffeine', { early: 'age' }).text).toContain('.refreshAfterWrite(Duration.ofMillis(4000))')
})

test.each([
  ['nginx', { early: 'age' }, 'early refresh by age'],
  ['singleflight', { scope: 'shared' }, 'a lock shared by several processes'],
  ['cache-control', { scope: 'process' }, 'request coalescing'],
])('%s cannot express %o', (key, set, feature) => {
  expect(exported(key, set).limitations).toEqual([`This file cannot express ${feature}.`])
})

/** Runs the Redis script against a stub that logs commands. The first GET misses, and later ones return `cached`. */
function runRedisScript(cached: string, recompute: string) {
  const stubs = `
    exec 3< <(echo; echo "${cached}")
    uuidgen() { echo owner; }
    recompute() { echo recompute >&2; ${recompute}; }
    redis-cli() { echo "$1" >&2; if [ "$1" = GET ]; then read -r line <&3; echo "$line"; else echo OK; fi; }
  `
  const { status, stderr } = spawnSync('bash', ['-c', `${stubs}\n${exported('redis').text}`], {
    encoding: 'utf8',
    timeout: 10_000,
  })
  return [status, stderr.trim().replaceAll('\n', ' ')]
}

// On Windows, `bash` is missing or starts WSL, which expands the script's variables before it runs.
const hasBash = process.platform !== 'win32' && spawnSync('bash', ['--version']).status === 0

test.runIf(hasBash).each([
  ['skips the query if the value appeared before it got the lock', 'new', 'echo new', 0, 'GET SET GET EVAL'],
  ['recomputes a missing value once', '', 'echo new', 0, 'GET SET GET recompute SET EVAL'],
  ['releases the lock and stops if the query fails', '', 'false', 1, 'GET SET GET recompute EVAL'],
])('the Redis script %s', (_, cached, recompute, status, commands) => {
  expect(runRedisScript(cached, recompute)).toEqual([status, commands])
})
