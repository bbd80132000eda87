import { defineFlow, type FlowEdge, type FlowNode } from '../../../machine/flow.ts'
import { isLocalCounting } from '../params/distributed.ts'
import type { LimiterParams } from '../params/index.ts'

type NodeText = readonly [label: string, description: string]

/** Every algorithm brings its state up to date, checks the request against it, and charges it if it fits. */
type Steps = Readonly<Record<'update' | 'check' | 'allow', NodeText>>

const withinLimit: NodeText = ['count + cost<br/>≤ limit?', 'Is there room for this request in the window?']
const logged: NodeText = ['Allow,<br/>log its time', 'The request is forwarded, and counts until it is one window old.']

const branches = {
  fixedWindow: {
    update: ['Reset count<br/>in a new window', 'The count returns to 0 at each window boundary.'],
    check: withinLimit,
    allow: ['Allow,<br/>add to count', 'The request is forwarded, and counts until the window ends.'],
  },
  slidingLog: {
    update: ['Drop expired<br/>timestamps', 'Entries that are one window old leave the log.'],
    check: withinLimit,
    allow: logged,
  },
  slidingCounter: {
    update: [
      'Estimate from<br/>two windows',
      'The estimate is the current count plus the overlapping share of the previous count.',
    ],
    check: ['estimate + cost<br/>≤ limit?', 'Does the estimate leave room for this request?'],
    allow: ['Allow,<br/>add to count', 'The request is forwarded, and counts in the current window.'],
  },
  leakyQueue: {
    update: ['Count queued<br/>requests', 'Queued requests leave at equal intervals, which frees their slots.'],
    check: ['room in<br/>the queue?', 'Is the limiter idle, or does its queue have a free slot?'],
    allow: ['Enqueue, then<br/>release in turn', 'The request is forwarded one interval after the one before it.'],
  },
  leakyMeter: {
    update: ['Drain<br/>elapsed × rate', 'The bucket’s level falls at a constant rate.'],
    check: ['level + cost<br/>≤ capacity?', 'Does this request fit without overflowing the bucket?'],
    allow: ['Allow,<br/>raise level', 'The request is forwarded, and its cost is added to the level.'],
  },
  gcra: {
    update: [
      'Read theoretical<br/>arrival time',
      'The theoretical arrival time is when this request would be due at the sustained rate.',
    ],
    check: ['within burst<br/>tolerance?', 'Is the request early by no more than the burst allows?'],
    allow: ['Allow, advance<br/>arrival time', 'The request is forwarded, and the next one is due an interval later.'],
  },
  distributed: {
    update: ['Count on the<br/>shared server', 'The server drops expired entries and counts those of all gateways.'],
    check: withinLimit,
    allow: logged,
  },
  local: {
    update: [
      'Count in this<br/>gateway only',
      'The gateway counts its own recent requests, and knows nothing of the others.',
    ],
    check: ['count + cost<br/>≤ local limit?', 'Is there room for this request in the gateway’s own window?'],
    allow: logged,
  },
  outage: {
    update: ['Shared server<br/>is unreachable', 'The gateway cannot read the shared count.'],
    check: ['fail open?', 'Is the gateway configured to allow requests while the server is down?'],
    allow: ['Allow<br/>without counting', 'The request is forwarded, whatever the load.'],
  },
  hybrid: {
    update: [
      'Read burst, sustained<br/>and IP limits',
      'The burst bucket refills, and both windows drop their expired entries.',
    ],
    check: ['all three<br/>have quota?', 'Does the request fit in every limit?'],
    allow: ['Allow,<br/>charge all three', 'The request is forwarded, and counts against every limit.'],
  },
} satisfies Readonly<Record<string, Steps>>

type Branch = keyof typeof branches

export const branchKeys = Object.keys(branches)

/** Returns the selected limiter's branch. The token bucket and the multi-tier limiter have flowcharts of their own. */
export function selectedBranch({ focus, order, server }: LimiterParams): Branch | undefined {
  if (focus === 'tokenBucket' || focus === 'gates') return undefined
  if (focus !== 'distributed') return focus
  return isLocalCounting(order) ? 'local' : server === 'up' ? 'distributed' : 'outage'
}

const toNode = ([label, description]: NodeText, shape: FlowNode['shape']): FlowNode => ({ label, description, shape })

const nodes: Record<string, FlowNode> = {
  request: toNode(['Request', 'A request arrives for a key, such as a user or IP address.'], 'start'),
  rejected: { ...toNode(['Rejected', 'The client receives 429 Too Many Requests.'], 'end'), tone: 'refused' },
}
const edges: Record<string, FlowEdge<string>> = {}

for (const [key, { allow, check, update }] of Object.entries(branches)) {
  const from = `${key}Check`
  const hasQuota = key !== 'outage'
  nodes[key] = toNode(update, 'step')
  nodes[from] = toNode(check, 'question')
  nodes[`${key}Allow`] = { ...toNode(allow, 'end'), tone: 'fine' }
  edges[`${key}Asks`] = { from: 'request', to: key, description: 'A request arrives at the limiter.' }
  edges[`${key}Checks`] = { from: key, to: from, description: update[1] }
  edges[`${key}Allows`] = {
    from,
    to: `${key}Allow`,
    label: 'yes',
    description: allow[1],
    tone: 'fine',
    message: 'Request {request} was allowed',
    reason: hasQuota
      ? 'It fits within the limit, which leaves room for {left}'
      : 'The shared server was down, and the gateway failed open',
    ...(hasQuota && { numbers: ['request', 'left:calls'], rule: 'room for {left} after this one' }),
  }
  edges[`${key}Rejects`] = {
    from,
    to: 'rejected',
    label: 'no',
    description: 'The request is rejected, and does not reach the backend.',
    tone: 'refused',
    quiet: false,
    message: 'The selected limiter rejected request {request}',
    reason: hasQuota
      ? 'The limit leaves room for {left}, so it does not fit'
      : 'The shared server was down, and the gateway failed closed',
    ...(hasQuota && { numbers: ['request', 'left:calls', 'wait:ms'], rule: 'room for {left}, retry after {wait}' }),
  }
}

/** One branch per algorithm. Only the selected one is drawn and recorded. */
export const algorithmFlow = defineFlow({
  title: 'Selected limiter',
  rows: {
    folded: ['request rejected', ...Object.keys(branches).flatMap((key) => [`${key} ${key}Check`, `. ${key}Allow`])],
  },
  subject: 'Request',
  nodes,
  edges,
  each: { numbers: ['request'], quiet: true },
})
