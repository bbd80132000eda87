import type { Millis } from '../../../base/units.ts'
import { applicable, formatSeconds } from '../../../formats/export.ts'
import { type ReleaseParams, toRolloutConfig } from '../params/index.ts'
import {
  lineIf,
  manifestHeader,
  minQueryWindow,
  queryWindowComment,
  removeBlankLines,
  rollingLimitFields,
  safeQueryWindow,
  THRESHOLD_ONLY_WARNING,
  workloadFields,
} from './manifest.ts'

const API = 'argoproj.io/v1alpha1'

/** A canary's background analysis starts before its pods do. A blue-green analysis starts once they are available. */
const startupTime = (set: ReleaseParams): Millis => (set.strategy === 'blueGreen' ? 0 : set.startUp + set.minReady)

/** Delays the first check until the new pods have been scraped, because missing data stops the release. */
const initialDelay = (set: ReleaseParams): Millis =>
  Math.max(set.initialDelay, set.interval, startupTime(set) + set.metricsLate + minQueryWindow(set))

/** The number of checks, or 0 for no limit. It must exceed the failure limit, or the analysis could never fail. */
function checkCount(set: ReleaseParams): number {
  if (set.checkCount === 0 && set.strategy !== 'blueGreen') return 0
  const fitting = Math.floor(((set.pause || set.preview) - initialDelay(set)) / set.interval) + 1
  return Math.max(set.failureLimit + 1, set.checkCount || fitting)
}

const templateReference = (name: string): string => `
        templates: [{ templateName: ${name} }]
        args: [{ name: hash, valueFrom: { podTemplateHashValue: Latest } }]`

function step(set: ReleaseParams, weight: number, index: number): string {
  const untilVerdict = initialDelay(set) - startupTime(set) + (set.failureLimit + 1) * set.interval
  const pause = set.analysis && index === 0 ? Math.max(set.pause, untilVerdict) : set.pause
  const note = lineIf(
    pause > set.pause,
    ` # Raised from ${formatSeconds(set.pause)} so that the analysis has time to fail.`,
  )
  return `
        - setWeight: ${weight}
        ${lineIf(weight < 100, `- pause: { duration: ${formatSeconds(pause)} }${note}`)}`
}

const routing = (set: ReleaseParams, name: string): string => `
      canaryService: ${name}-canary
      stableService: ${name}
      trafficRouting: { istio: { virtualService: { name: ${name} } } }
      abortScaleDownDelaySeconds: ${set.abortDelay / 1000}
      ${set.shrinkStable ? 'dynamicStableScale: true' : `scaleDownDelaySeconds: ${set.scaleDownDelay / 1000}`}`

const canary = (set: ReleaseParams, name: string, { weights } = toRolloutConfig(set)): string => `
    # An undo after promotion repeats every step. To skip them, set spec.rollbackWindow.
    canary:${set.router ? routing(set, name) : rollingLimitFields(set)}
      ${lineIf(set.analysis, `analysis:${templateReference(name)}`)}
      steps:${weights.map((weight, index) => step(set, weight, index)).join('')}`

function blueGreen(set: ReleaseParams, name: string): string {
  const analysesPreview = set.analysis && set.previewAnalysis && (set.testCalls > 0 || set.noData !== 'pass')
  // Argo starts counting autoPromotionSeconds only after the pre-promotion analysis.
  const analysisTime = analysesPreview ? initialDelay(set) + (checkCount(set) - 1) * set.interval : 0
  return `
    blueGreen:
      activeService: ${name}
      previewService: ${name}-preview
      autoPromotionSeconds: ${Math.max(0, set.preview - analysisTime) / 1000}
      scaleDownDelaySeconds: ${set.scaleDownDelay / 1000}
      abortScaleDownDelaySeconds: ${set.abortDelay / 1000}
      ${lineIf(analysesPreview, `prePromotionAnalysis: # Needs test traffic.${templateReference(name)}`)}
      ${lineIf(set.analysis && set.pause > 0, `postPromotionAnalysis:${templateReference(name)}`)}`
}

function metric(set: ReleaseParams, name: string, limit: number, suffix: string, labels = ''): string {
  const range = formatSeconds(safeQueryWindow(set))
  const increase = (series: string, extraLabels = '') =>
    `sum(increase(http_request_duration_seconds_${series}{hash="{{args.hash}}"${extraLabels}}[${range}]))`
  const count = checkCount(set)
  const guard = set.noData === 'error' ? '' : 'len(result) > 0 && '
  return `
    - name: ${name}
      initialDelay: ${formatSeconds(initialDelay(set))} # Must cover pod startup and the first scrapes.
      interval: ${formatSeconds(set.interval)}
      ${count > 0 ? `count: ${count} # At least failureLimit + 1.` : '# Without a count, it runs until the release ends.'}
      failureLimit: ${set.failureLimit}
      inconclusiveLimit: ${Math.min(set.inconclusiveLimit, (count || Infinity) - 1)}
      successCondition: ${guard}result[0] <= ${limit}
      ${lineIf(set.noData !== 'fail', `failureCondition: ${guard}result[0] > ${limit}`)}
      provider:
        prometheus:
          address: http://prometheus:9090
          query: |
            (${increase(suffix, labels)} or vector(0))
            / ${increase('count')}
            ${lineIf(set.minSamples > 0, `and ${increase('count')} >= ${set.minSamples}`)}`
}

const template = (set: ReleaseParams, name: string): string => `---
# Replace the metric and label names with your own. Each metric counts its failed checks separately.
${queryWindowComment(set)}
# The first check waits for scraped data, so it can come later than in the simulation.
${lineIf(set.noData === 'pass', '# Missing data passed in the simulation. Here it is inconclusive, which pauses the release.')}
${manifestHeader(API, 'AnalysisTemplate', name)}
  args: [{ name: hash }]
  metrics:${metric(set, 'error-rate', set.limit, 'count', ',code=~"5.."')}
${lineIf(set.latencyLimit > 0, metric(set, 'response-time', set.latencyLimit / 1000, 'sum'))}`

/** Exports an Argo Rollout and its AnalysisTemplate. A check without data never passes. */
export const exportArgo = (set: ReleaseParams, name: string): string =>
  removeBlankLines(`
${manifestHeader(API, 'Rollout', name)}${workloadFields(set)}
${set.strategy === 'blueGreen' ? blueGreen(set, name) : canary(set, name)}
${lineIf(set.analysis, template(set, name))}`)

export const argoLimitations = ({ analysis, judge, strategy }: ReleaseParams): readonly string[] =>
  applicable(
    strategy !== 'canary' &&
      strategy !== 'blueGreen' &&
      'This file is an Argo canary, which is not the simulated strategy.',
    analysis && judge !== 'threshold' && THRESHOLD_ONLY_WARNING,
  )
