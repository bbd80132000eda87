// memberlist's TCP fallback ping under packet loss. TCP retransmits a lost segment, but the ack counts only if it
// arrives within the probe interval (`probeNode` in state.go). The timeouts are those of Linux.
import type { Millis } from '../../../base/units.ts'
import { type sendDatagram, sendReliable } from '../../../kits/network.ts'
import type { Random } from '../../../sim/random.ts'

type Transport = typeof sendDatagram

/** The retransmission timeout (RTO) of the handshake, before a round trip has been measured. */
const INITIAL_RTO: Millis = 1000
/** Linux retransmits a data segment after the round-trip time plus at least this margin. */
const MIN_RTO: Millis = 200
/**
 * Linux's default `tcp_syn_retries`. Data gets the same limit, since later retries would miss any usual probe interval.
 */
const MAX_RETRANSMISSIONS = 6

/** Draws how long retransmissions delay a segment, or Infinity if all are lost. The RTO doubles each time. */
function drawRetransmissionDelay(loss: number, rto: Millis, random: Random): Millis {
  let delay = 0
  for (let sent = 0; sent <= MAX_RETRANSMISSIONS; sent += 1) {
    if (random.uniform() >= loss) return delay
    delay = 2 * delay + rto
  }
  return Infinity
}

function createTransport(opensConnection: boolean): Transport {
  return (network, config, from, to, random) => {
    if (sendReliable(network, config, from, to, random) === 0) return 0
    let delay = drawRetransmissionDelay(config.loss, MIN_RTO + 2 * config.latency, random)
    // Add the handshake's SYN and SYN-ACK. The kernel handles them, so a slow process does not delay them.
    for (let segment = 0; opensConnection && segment < 2; segment += 1)
      delay += config.latency + drawRetransmissionDelay(config.loss, INITIAL_RTO, random)
    if (delay === Infinity) {
      network.lost += 1
      return 0
    }
    network.delays[0]! += delay
    return 1
  }
}

/** Opens a connection and sends the ping. */
export const sendTcpPing: Transport = createTransport(true)
export const sendTcpAck: Transport = createTransport(false)
