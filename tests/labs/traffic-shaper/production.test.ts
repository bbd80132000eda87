import { expect, test } from 'vitest'
import { readCaption } from '../../../src/explain/caption.ts'
import { trafficShaper } from '../../../src/labs/traffic-shaper/lab.ts'
import { model } from '../../../src/labs/traffic-shaper/model/index.ts'
import type { ShaperParams } from '../../../src/labs/traffic-shaper/params.ts'
import { totalThroughput } from '../../../src/labs/traffic-shaper/probes.ts'
import { runnerOf } from '../runner.ts'
import { withTools } from '../with-tools.ts'

const lab = await withTools(trafficShaper)

const { begin } = runnerOf(lab, model)

/** Starts uploads only. The result advances to a time and returns the throughput in Mbit/s and the caption. */
function start(set: Partial<ShaperParams>) {
  const run = begin({ calls: 0, films: 0, pages: 0, ...set })
  return (time: number) => {
    run.advance({ time, event: Infinity })
    return { rate: totalThroughput(run.world, run.params, run.now), caption: readCaption(lab, run).text }
  }
}

async function startImported(text: string) {
  const result = await lab.importers![0]!.read(text)
  if ('failed' in result) throw new Error(result.failed)
  return start(result.set)
}

test('a root tbf passes its 100 MB burst at link speed, then 20 Mbit/s', async () => {
  const at = await startImported('tc qdisc add dev eth0 root tbf rate 20mbit burst 100mb latency 25ms')
  // The bucket of 839 Mbit drains at 100 − 20 Mbit/s, which takes 10.5 s.
  expect(at(10_000).rate).toBeCloseTo(100, 0)
  expect(at(10_000).caption).toContain('until the bucket’s burst is spent')
  expect(at(12_000).rate).toBeCloseTo(20, 0)
  expect(at(12_000).caption).not.toContain('burst')
})

test('an HTB root lends a burst only if both of its buckets hold it', () => {
  const htb = { scheduler: 'htb', shapedTo: 0.5, uploadsRate: 1, rootBurst: 2_000_000 } as const
  expect(start(htb)(2000).rate).toBeCloseTo(5, 0)
  const at = start({ ...htb, rootCburst: 2_000_000 })
  expect(at(2000).rate).toBeCloseTo(10, 0)
  expect(at(6000).rate).toBeCloseTo(5, 0)
})

const rootBurst = { scheduler: 'htb', shapedTo: 0.9, rootBurst: 2_000_000, rootCburst: 2_000_000 } as const

test.each<[RegExp, Partial<ShaperParams>]>([
  [/modem holds .* The root burst of .* exceed its 9 Mbit\/s limit/, { ...rootBurst, calls: 10, films: 1 }],
  [/modem holds .* The shaper burst of /, { shapedTo: 0.9, shaperBurst: 2_000_000 }],
  [/modem holds .* cannot reorder them/, { shapedTo: 1, shaperBurst: 2_000_000 }],
  [/^Throughput/, { ...rootBurst, rootCburst: 1600 }],
])('the caption blames a burst for the modem’s queue only if the shaped rate fits the link: %s', (expected, set) => {
  expect(start({ modem: true, ...set })(8000).caption).toMatch(expected)
})

test('50 Mbit/s on a 1 Gbit/s line is imported and simulated as given', async () => {
  const at = await startImported(
    '# Line rate: 1gbit\ntc qdisc add dev eth0 root tbf rate 50mbit burst 64k latency 25ms',
  )
  expect(at(4000).rate).toBeGreaterThan(49)
  expect(at(4000).rate).toBeLessThan(50.1)
})

test('a slow shaper on a fast line keeps its rate', async () => {
  const at = await startImported(
    '# Line rate: 10gbit\ntc qdisc add dev eth0 root tbf rate 512kbit burst 3000 limit 90k',
  )
  expect(at(5000).rate).toBeCloseTo(0.512, 1)
})

test('CAKE at 900 Mbit/s carries that rate once the senders have sped up', async () => {
  const { rate } = (await startImported('tc qdisc add dev eth0 root cake bandwidth 900mbit'))(5000)
  expect(rate).toBeCloseTo(900, 0)
})

test('a hundred uploads fill a 10 Gbit/s link', () => {
  const run = begin({ lineRate: 10_000, uploads: 100, roundTrip: 0.5, room: 2000 })
  run.advance({ time: 100, event: Infinity })
  // 100 ms at 10 Gbit/s are 125 MB.
  expect(run.world.linkBytes.totals[0]).toBeGreaterThan(0.99 * 125e6)
})

test('the caption says when the socket buffer limits an upload', () => {
  const { caption, rate } = start({ lineRate: 1000, uploads: 1, roundTrip: 200, room: 5000 })(4000)
  expect(rate).toBeCloseTo(120, 0)
  expect(caption).toContain('socket buffer')
})

test('senders beyond the slider can be added during a run', () => {
  const run = begin({ lineRate: 100, uploads: 0, films: 0, pages: 0 }, [{ at: 500, set: { calls: 500 } }])
  run.advance({ time: 2000, event: Infinity })
  expect(totalThroughput(run.world, run.params, run.now)).toBeCloseTo(500 * 0.08, 0)
})
