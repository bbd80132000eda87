import { expect, test } from 'vitest'
import { isDisturbed } from './disturbance.ts'
import { requireLoopback } from './loopback.ts'
import { isBounded, isWithin } from './tolerance.ts'

test.each([
  'upstream app { server 192.0.2.1:8080; }',
  'upstream app { server backend.invalid; }',
  'proxy_pass http://undeclared;',
  'proxy_pass http://127.0.0.1:80@backend.invalid;',
  'server_name api.example.com;',
  'server { listen 8080; }',
  'server { listen [::]:8080; }',
  'server { location / {} }',
  'backend origin { .host = "origin.invalid"; }',
  'listen-peer-urls: http://0.0.0.0:2380',
])('the address check rejects %s', (config) => {
  expect(() => requireLoopback(config)).toThrow('Refusing to start')
})

test('the address check accepts loopback and declared upstreams', () => {
  const config = 'upstream app { server 127.0.0.1:1; } server { listen 127.0.0.1:2; proxy_pass http://app; }'
  expect(requireLoopback(config)).toBe(config)
})

test.each([
  ['exact', [1, 1], [1, 1], true],
  ['exact', [1, 1], [1, 2], false],
  ['replay', [10, 200], [13, 190], true],
  ['replay', [10, 200], [14, 200], false],
  ['replay', [10, 200], [10, 189], false],
  ['replay', [0, 0], [0], false],
  ['spread', [10, 16], [16, 10], true],
  ['spread', [10, 16], [17, 16], false],
  ['system', [100, 200], [110, 180], true],
  ['system', [100, 200], [111, 200], false],
  ['prediction', [11.4, 8.6], [10, 10], true],
  ['prediction', [11.6], [10], false],
  ['prediction', [8.4], [10], false],
  ['prediction', [0], [0], false],
] as const)('%s tolerance: %j against %j is %s', (tolerance, predicted, measured, expected) => {
  expect(isWithin(tolerance, predicted, measured)).toBe(expected)
})

test('a known difference fails once any seed exceeds its bound', () => {
  expect([[37, 20], [37, 19], [41, 30], [37]].map((measured) => isBounded(10, [30, 30], measured))).toEqual([
    true,
    false,
    false,
    false,
  ])
})

test('busy CPUs, late timers and one long pause each disturb a measurement', () => {
  const idle = { cpu: 0.3, meanLateness: 0.5, maxLateness: 30 }
  const changes = [{}, { cpu: 0.95 }, { meanLateness: 3 }, { maxLateness: 800 }]
  expect(changes.map((change) => isDisturbed({ ...idle, ...change }))).toEqual([false, true, true, true])
})
