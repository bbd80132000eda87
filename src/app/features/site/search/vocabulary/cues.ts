import type { Phrases } from './topic.ts'

/**
 * Words that are typical of a topic but prove nothing alone. Two of them, or one and a product name, reach the
 * relevance floor. Words joined by `|` are synonyms and count once.
 */
export const cues: Phrases = {
  'why/slow-service': 'thread|goroutine, pool, exhausted|starved|saturated|depleted, blocked|blocking|hang',
  'why/job-twice': 'job|cron|cronjob|task|scheduled|scheduler, twice|duplicate|duplicated|concurrently|simultaneously',
  'why/queue-grows': `queue|queued|queueing|mailbox, consumer|consume|subscriber, lag|lagging|behind, memory|ram|heap,
    grow|growth|rising|increasing|accumulate|unbounded`,
  'why/healthy-dead':
    'member|membership, flap|flapping, dead|unreachable|suspect|suspected, falsely|wrongly|incorrectly',
  'circuit-breaker': 'circuit, fallback, trip|opens|opened, ejection|eject|outlier',
  'rate-limiting': 'limit, rps|qps, burst, bucket, quota, replenish',
  'distributed-lock':
    'lock|unlock|mutex|semaphore, lease, acquire|obtain|holder, renew|extend|expire|release, distributed',
  backpressure:
    'producer|publisher, consumer|subscriber, buffer, overflow|overwhelm|overload, watermark, drain|demand, shed',
  autoscaling: 'scale|scaler|downscale|upscale, replicas|instances, utilization|cpu, cooldown|stabilization',
  gossip: 'member|membership, join|rejoin|leave|left, node|peer, seed|quarantined',
  'health-checks': 'health|healthy|unhealthy, check|checker, ready|unready|alive, restart, startup',
  'thundering-herd': `cache|uncached|cacheable, miss, concurrent|simultaneous|parallel|simultaneously, stale, expire|ttl, origin,
    refresh|revalidate|recompute|regenerate, cold, grace, object`,
  'cascading-timeouts': `timeout, retry, upstream|downstream|backend|dependency, cancel|cancellation,
    propagate|cascade, latency|slow`,
  'split-brain': `leader|leadership|master|primary, slave|follower|replica|standby|secondary, promote|demote|elect|reelect,
    vote|candidate|term, isolated, majority|minority, sentinel|patroni`,
  'api-gateway': `upstream|backend, balance|lb, gateway, weight|weighted, evenly|uneven|unevenly|distribution, 502|503|5xx,
    eject|outlier|panic`,
  'deployment-controller': `deploy|redeploy, progressing|promote|promotion|abort, analysis, revision|replicaset, stuck|paused,
    stable|preview, surge`,
  'traffic-shaper':
    'shape|shaper|policer, bandwidth|mbit|mbps|kbit, packet, upload|download, egress, latency|ping, cake|ceil',
  oscillation: 'pid, oscillate|overshoot|unstable, gain|kp|ki|kd, integral|derivative|proportional, setpoint|tuning',
  'push-or-pull': 'poll, push, sync|synced, watch|watcher, drift, missed|stale',
  'without-consensus':
    'conflict, concurrent|offline, merge|converge|diverge, consistency|inconsistent, replica|replication',
  hysteresis: 'alert|alarm, flap|toggle|bounce|flicker|chatter, threshold, resolve|recover, firing',
}
