import { formatDuration, formatQuantity } from '../../../src/base/units.ts'
import { queuedPackets } from '../../../src/engines/scheduling/router.ts'
import type { ShaperWorld } from '../../../src/labs/traffic-shaper/model/world.ts'
import type { CaptionClaim, RunRecorder } from './run-recorder.ts'

/** The time to send these packets, summed individually, through the link and a shaper of this share of its rate. */
const timeFor = (run: RunRecorder, packets: readonly { readonly bytes: number }[], shapedTo = 1): string =>
  formatDuration(
    packets.reduce((sum, { bytes }) => sum + bytes, 0) /
      (run.setting('lineRate') * 125 * Math.min(shapedTo, run.setting('halfSpeed') ? 0.5 : 1)),
  )

const guarantees = ['callsRate', 'filmRate', 'webRate', 'uploadsRate']

export const shaperClaims: readonly CaptionClaim[] = [
  [/The modem holds (.+) of packets/, (run) => [timeFor(run, (run.world as ShaperWorld).modem.packets)]],
  [
    /The queue holds (.+) of packets/,
    (run) => [timeFor(run, queuedPackets((run.world as ShaperWorld).router), run.setting('shapedTo') || 1)],
  ],
  // Identical pages take the same time, to within one voice packet.
  [/The last page took (\d+) ms/, (run, [took]) => [Math.abs(Number(took) - run.probe('pageP50')) < 2 ? took! : NaN]],
  [/add up to (\S+) Mbit/, (run) => [guarantees.reduce((sum, name) => sum + run.setting(name), 0)]],
  [/shaper allows (\S+) Mbit/, (run) => [run.setting('lineRate') * run.setting('shapedTo')]],
  [
    /root burst of (.+) lets/,
    (run) => [formatQuantity(Math.min(run.setting('rootBurst'), run.setting('rootCburst')), 'bytes')],
  ],
  [/shaper burst of (.+) lets/, (run) => [formatQuantity(run.setting('shaperBurst'), 'bytes')]],
  [/(?:above the|exceed its) (\S+) Mbit/, (run) => [run.setting('lineRate') * (run.setting('shapedTo') || 1)]],
  [/Throughput is (\S+) Mbit\/s/, (run) => [run.probe('served')]],
  [/rate limit has dropped (\S+) packets?\./, (run) => [run.times('packet.overLimit')]],
  [/waited up to (.+)\./, (run) => [formatDuration(run.probe('callP99'))]],
]
