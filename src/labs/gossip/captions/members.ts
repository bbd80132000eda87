import {
  formatCount,
  formatDuration,
  formatNumber,
  formatRoundedDuration,
  type Millis,
  pluralize,
} from '../../../base/units.ts'
import { type Caption, type CaptionTone, defineCaption } from '../../../contract/caption.ts'
import type { Numbers, Occurrence, RunState } from '../../../contract/run-state.ts'
import { partRegistry } from '../diagrams/parts.ts'
import { type GossipWorld, MAX_HEARTBEAT_NODES, NEVER } from '../model/world.ts'
import type { params } from '../params/index.ts'

type GossipRunState = RunState<typeof params, GossipWorld>

const { members, rumor } = partRegistry.parts

/** How long a state change remains in the caption. */
const CAPTION_DURATION: Millis = 8000

/** The values of a transition, and how long the member has been down, if it is. */
type Change = Numbers<'member' | 'observer' | 'accuser' | 'silent' | 'phi'> & { readonly downFor: Millis | undefined }

const describeTruth = ({ downFor, member }: Change): string =>
  `In fact n${member} ${downFor === undefined ? 'is up' : `has been down for ${formatRoundedDuration(downFor)}`}.`
const suspected = (change: Change, cause: string): string =>
  `began to **suspect n${change.member}** because ${cause}. ${describeTruth(change)}`
const dead = (change: Change, cause: string): string =>
  `marked **n${change.member} dead** because ${cause}. ${describeTruth(change)}`
const silence = ({ silent }: Change): string => `no heartbeat came for ${formatDuration(silent)}`
const revived = ({ member }: Change): string => `learned that **n${member} is alive** after all.`

/** The tone of each transition, and what the observer did. */
const changes = {
  suspects: [
    'suspect',
    (change) =>
      suspected(change, change.accuser === change.observer ? 'its probe failed' : `n${change.accuser} reported it`),
  ],
  confirms: ['failed', (change) => dead(change, 'the suspicion timeout expired')],
  condemns: ['failed', (change) => dead(change, `n${change.accuser} reported it`)],
  drops: ['failed', (change) => dead(change, 'its probe failed')],
  expires: ['failed', (change) => dead(change, silence(change))],
  quiets: ['suspect', (change) => suspected(change, silence(change))],
  convicts: [
    'failed',
    (change) => dead(change, `phi was ${formatNumber(change.phi)} after ${formatDuration(change.silent)} of silence`),
  ],
  refutes: ['fine', revived],
  rejoins: ['fine', revived],
  beats: ['fine', ({ member }) => `received a **heartbeat from n${member}**.`],
  leaves: ['idle', ({ member }) => `learned that **n${member} has left**.`],
  joins: ['fine', ({ member }) => `**discovered n${member}**.`],
  forgets: ['idle', (change) => `**removed n${change.member}** from its membership list. ${describeTruth(change)}`],
} as const satisfies Readonly<Record<string, readonly [CaptionTone, (change: Change) => string]>>

const edges = Object.keys(changes) as (keyof typeof changes)[]

const changed = defineCaption(
  'memberChange',
  ({ edge }) => changes[edge][0],
  (change: Change & { readonly edge: keyof typeof changes }) =>
    `Node n${change.observer} ${changes[change.edge][1](change)}`,
)

export const findLatestChange = ({
  latest,
}: GossipRunState): Occurrence<'member' | 'observer' | 'accuser' | 'silent' | 'phi'> | undefined =>
  latest(...edges.map((edge) => members[edge]))

/** Describes the observer's latest membership change, if it is recent. */
export function describeChange(run: GossipRunState): Caption | undefined {
  const event = findLatestChange(run)
  if (!event || run.now - event.time > CAPTION_DURATION) return undefined
  const downAt = run.world.stats.downAt[event.values.member] ?? NEVER
  const edge = edges.find((each) => members[each] === event.part)!
  const { member, observer, accuser, silent, phi } = event.values
  return changed(
    { member, observer, accuser, silent, phi, edge, downFor: downAt === NEVER ? undefined : run.now - downAt },
    event,
  )
}

const unwatched = defineCaption(
  'unwatched',
  'idle',
  ({ up, isTooLarge }: Numbers<'up'> & { readonly isTooLarge: boolean }) =>
    `**${formatCount(up, 'nodes')}** ${pluralize(up, 'is', 'are')} running without failure detection` +
    `${isTooLarge ? `: all-to-all heartbeats support at most ${MAX_HEARTBEAT_NODES} nodes` : ''}.`,
)

const membership = defineCaption(
  'membership',
  ({ clusterSize, seenDead, seenSuspect, up }) =>
    seenSuspect > 0 || seenDead > 0 || up < clusterSize ? 'caution' : 'fine',
  ({
    clusterSize,
    seenAlive,
    seenDead,
    seenSuspect,
    up,
    watcher,
  }: Numbers<'watcher' | 'seenAlive' | 'seenSuspect' | 'seenDead' | 'up' | 'clusterSize'>) =>
    `n${watcher} sees **${formatNumber(seenAlive)} alive, ` +
    `${formatNumber(seenSuspect)} suspect, ${formatNumber(seenDead)} dead**. ` +
    `Actually, ${formatNumber(up)} of ${formatCount(clusterSize, 'nodes')} ${pluralize(up, 'is', 'are')} up.`,
)

/** Summarizes the observer's membership list. */
export function summarizeMembers(run: GossipRunState): Caption {
  const { detector, replicas, stats } = run.world
  if (detector === 'off') return unwatched({ up: replicas.up, isTooLarge: run.params.watch !== 'off' })
  const [seenAlive = 0, seenSuspect = 0, seenDead = 0] = stats.stateCounts
  const event = run.latest(
    rumor.falls,
    members.confirms,
    members.condemns,
    members.suspects,
    members.expires,
    members.convicts,
    members.drops,
  )
  return membership(
    { watcher: stats.observer, seenAlive, seenSuspect, seenDead, up: replicas.up, clusterSize: replicas.nodes.used },
    event,
  )
}
