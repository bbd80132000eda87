import { formatCount, formatDuration, formatNumber } from '../../../base/units.ts'
import { formatList } from '../../../base/word-list.ts'
import type { Outline } from '../../../contract/system/weakness.ts'
import { describeCosts, listChanges } from '../fixes/text.ts'
import type { Outcome } from '../judge/outcome.ts'
import {
  describeBasis,
  describeBounds,
  describeBreakingPoint,
  describeParts,
  workNoun,
} from '../weak-points/conclusion-text.ts'
import { describeLoss, listTimingWarnings, summarizeWeakPoints } from '../weak-points/text.ts'
import type { Review, Risk } from './review.ts'

/** A part of a review, which the page and the Markdown writer both render. Every string is plain text. */
export type Block =
  | { readonly kind: 'heading'; readonly level: 1 | 2 | 3; readonly text: string }
  | { readonly kind: 'paragraph'; readonly lead?: string; readonly text: string; readonly code?: readonly string[] }
  | { readonly kind: 'list'; readonly items: readonly string[] }
  | { readonly kind: 'graph'; readonly outline: Outline }
  | { readonly kind: 'table'; readonly columns: readonly string[]; readonly rows: readonly Row[] }

interface Row {
  readonly label: string
  readonly link: string | undefined
  readonly cells: readonly string[]
}

const MAX_NAMES = 8
const MAX_EFFECTS = 2
const MAX_CHANGES = 5
/** A risk names its leading guess, because the last section summarises them all. */
const MAX_GUESSES = 1

const heading = (level: 1 | 2 | 3, text: string): Block => ({ kind: 'heading', level, text })
const paragraph = (...sentences: readonly string[]): Block => ({ kind: 'paragraph', text: sentences.join(' ') })
const whole = (count: number): string => formatNumber(Math.round(count))

function describeRecovery({ harmedAtEnd, recoveryTime }: Outcome): string {
  if (harmedAtEnd || Number.isNaN(recoveryTime)) return 'Not within the run'
  return recoveryTime > 0 ? formatDuration(1000 * Math.ceil(recoveryTime / 1000)) : 'At once'
}

const toRow = (label: string, link: string | undefined, outcome: Outcome): Row => ({
  label,
  link,
  cells: [
    `${whole(outcome.lostWork)} of ${whole(outcome.lostWork + outcome.usefulWork)}`,
    outcome.meanLatency >= 0 ? formatDuration(Number(outcome.meanLatency.toPrecision(2))) : 'None',
    describeRecovery(outcome),
  ],
})

function describeFix({ report, weakness }: Risk): Block {
  const [fix] = report.fixes
  if (!fix) {
    const text =
      'A brief search found no setting that helps. Open the replay and use “Suggest fixes” for a full search.'
    return { kind: 'paragraph', lead: 'No tested fix.', text }
  }
  const changes = listChanges(fix)
  const rest = `# ${changes.length - MAX_CHANGES + 1} more settings are in the replay.`
  // A search derives its reasons from the model's values, which must not read as facts if they are guesses.
  const reason = weakness.assumptions.length > 0 ? `This rests on the model’s guesses. ${fix.reason}` : fix.reason
  const needs = fix.needs.length > 0 ? [`It needs ${formatList(fix.needs)}.`] : []
  // The risk's advice already explains its usual remedy.
  const explanation = fix.label === weakness.remedy?.label ? [] : [reason, ...needs]
  const costs = fix.checkedFaults > 0 ? fix.worse : describeCosts(fix)
  return {
    kind: 'paragraph',
    lead: fix.verdict === 'resolves' ? 'Tested fix:' : 'Tested fix, helps only in part:',
    text: [`${fix.label}.`, ...explanation, ...costs].join(' '),
    code: changes.length > MAX_CHANGES ? [...changes.slice(0, MAX_CHANGES - 1), rest] : changes,
  }
}

function describeRisk({ search }: Review, risk: Risk, index: number): readonly Block[] {
  const { links, point, report, weakness } = risk
  const basis = describeBasis(weakness, MAX_GUESSES)
  const effects = point && point.amplifiers.length > 0 ? point.effects.slice(0, MAX_EFFECTS) : []
  const simulated = effects.length > 0 ? ['In the simulation:', ...effects] : []
  return [
    heading(3, `${index + 1}. ${weakness.title}${weakness.isAssumed ? ' (assumption)' : ''}`),
    paragraph(...describeParts(weakness), weakness.advice, ...simulated, ...(basis ? [basis] : [])),
    describeFix(risk),
    {
      kind: 'table',
      columns: [point ? `Fault: ${point.label}` : 'No fault', `Lost ${workNoun(search)}`, 'Mean latency', 'Recovery'],
      rows: [
        toRow('Before', links.before, report.incident!),
        ...report.fixes.map(({ outcome }) => toRow('After', links.after, outcome)),
      ],
    },
  ]
}

function describeHeadroom({ breakingPoints, outline, report, search }: Review): readonly Block[] {
  if (breakingPoints.length === 0)
    return [paragraph('The headroom was not measured.', summarizeWeakPoints(search, report))]
  if (breakingPoints.every(({ breaks }) => breaks === undefined) && outline.isCapacityGuessed)
    return [
      paragraph(
        `Unknown. The model withstands ${formatList(breakingPoints.map(({ point }) => point.label))},`,
        'but its workers and service times are guesses.',
      ),
    ]
  const sources = search.response.workloads.filter(({ key }) => /^traffic(\.\d+)?$/.test(key))
  const rate = formatNumber(Number(sources.reduce((sum, source) => sum + source.rate, 0).toPrecision(3)))
  return [
    { kind: 'list', items: breakingPoints.map((found) => describeBreakingPoint(search, found)) },
    paragraph(
      ...(sources.length > 0 ? [`The model’s normal traffic is ${rate} requests/s.`] : []),
      describeBounds(search, breakingPoints),
    ),
  ]
}

function listLimits({ mismatches, outline, report, risks, search }: Review): readonly string[] {
  const { guesses } = outline
  const { unobserved } = report.baseline
  const stopped = report.points.filter((point) => point.stopped !== undefined).map(({ label }) => `“${label}”`)
  const naming = (names: readonly string[], sentence: (list: string) => string): readonly string[] =>
    names.length > 0 ? [sentence(formatList(names, MAX_NAMES))] : []
  return [
    ...(guesses.length > 0
      ? [`Guessed by the import: ${guesses.join('; ')}. Fill in these guesses and repeat the review.`]
      : []),
    ...naming(mismatches, (list) => `The model did not match the traces of ${list}.`),
    ...naming(unobserved, (list) => `The runs saw too few ${list} to judge them.`),
    ...naming(stopped, (list) => `These faults exceeded the limits of the simulation: ${list}.`),
    ...listTimingWarnings(search),
    'The model omits settings outside your files, such as timeouts, retries and fallbacks in code or library defaults.',
    `Each fault is injected alone and held for ${formatDuration(search.duration)}. ${describeLoss(search)} ` +
      'Not tried: combined faults, node and zone failures, data loss, and the faults that the system file schedules.',
    ...(risks.length > 0
      ? [
          'A risk names only the parts whose faults lost work. ' +
            'Its fix was tested on one seed, for the worst of them, and lists any side effects that showed. ' +
            'Settings use Setpoint’s system format.',
        ]
      : []),
    ...(risks.some(({ weakness }) => ['single-replica', 'single-store'].includes(weakness.kind))
      ? ['Replicas are assumed to fail independently, and each to be able to serve every request.']
      : []),
    ...(risks.some(({ links }) => !links.before) ? ['This system is too large for replay links.'] : []),
  ]
}

function summarize({ outline, report, risks }: Review): Block {
  const services = outline.nodes.filter(({ kind }) => kind !== 'clients' && kind !== 'queue').length
  const hasCalls = outline.links.some(({ from }) => outline.nodes[from]!.kind !== 'clients')
  const assumed = risks.filter(({ weakness }) => weakness.isAssumed).length
  return paragraph(
    `Setpoint simulated ${formatCount(report.points.length, 'faults')} in a model of ${formatCount(services, 'services')}.`,
    `This review lists ${formatCount(risks.length, 'risks')}.`,
    ...(assumed > 0 ? [`Your files do not confirm the ${assumed} marked “assumption”, so check the code first.`] : []),
    ...(services > 1 && !hasCalls
      ? ['The model has no calls between services, so it cannot show how a failure spreads.']
      : []),
    outline.guesses.length > 0
      ? 'All figures rest on guessed values: use them to compare, not to predict.'
      : 'All figures come from the model, not from the real system.',
  )
}

function describeUnreached({ unreached }: Outline): readonly Block[] {
  if (unreached.length === 0) return []
  const text = `${formatList(unreached, MAX_NAMES)}, which no work reaches in the model. Add the missing calls or queues.`
  return [{ kind: 'paragraph', lead: 'Not reviewed:', text }]
}

/** Lays out a review: the graph, the headroom, the risks, and then the assumptions and limits. */
export function composeReview(review: Review): readonly Block[] {
  const { breakingPoints, outline, risks, weaknesses } = review
  const others = weaknesses.filter((weakness) => risks.every((risk) => risk.weakness !== weakness))
  const none =
    breakingPoints.length > 0 ? 'No fault showed a weakness that a setting can remove.' : 'No fault could be judged.'
  return [
    heading(1, ['Resilience review', outline.title].filter(Boolean).join(': ')),
    summarize(review),
    ...describeUnreached(outline),
    { kind: 'graph', outline },
    heading(2, 'Headroom'),
    ...describeHeadroom(review),
    heading(2, 'Risks'),
    ...(risks.length > 0 ? risks.flatMap((risk, index) => describeRisk(review, risk, index)) : [paragraph(none)]),
    ...(others.length > 0
      ? [
          {
            kind: 'paragraph',
            lead: 'Also seen in the model:',
            text: others.map(({ title }) => `${title}.`).join(' '),
          } as const,
        ]
      : []),
    heading(2, 'Assumptions and limits'),
    { kind: 'list', items: listLimits(review) },
  ]
}
