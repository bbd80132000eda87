import type { Exporter } from '../../../contract/tools.ts'
import { isDeployment } from '../../../engines/rollout/rollout.ts'
import { applicable, kubernetesName } from '../../../formats/export.ts'
import { COMPARED_ONCE, compared, customResource, goCompiler, validated } from '../../../formats/export-evidence.ts'
import { hasCanaryAnalysis, type params, type ReleaseParams } from '../params/index.ts'
import { argoLimitations, exportArgo } from './argo.ts'
import { exportFlagger, flaggerLimitations } from './flagger.ts'
import { manifestHeader, removeBlankLines, rollingLimitFields, workloadFields } from './manifest.ts'

const exportDeployment = (set: ReleaseParams, name: string): string =>
  removeBlankLines(`
# A Deployment never rolls back automatically. To undo a stalled rollout, add this to your pipeline:
#   kubectl rollout status deployment/${name} || kubectl rollout undo deployment/${name}
${manifestHeader('apps/v1', 'Deployment', name)}${workloadFields(set)}
    type: ${set.strategy === 'recreate' ? 'Recreate' : `RollingUpdate\n    rollingUpdate:${rollingLimitFields(set)}`}`)

const deploymentLimitations = (set: ReleaseParams): readonly string[] =>
  applicable(
    !isDeployment(set) && 'A Deployment has no canary or blue-green strategy, so this file is a rolling update.',
    hasCanaryAnalysis(set) &&
      'A Deployment does not analyse metrics. A bad version whose pods are ready receives all traffic.',
  )

const sprt = (set: ReleaseParams): string => `package canary\n\nimport "math"\n
// Judge is Wald's SPRT. Pass the totals since the release at any time. Continue while both results are false.
func Judge(failed, total float64) (good, bad bool) {
\tconst p0, p1, alpha, beta = ${set.goodErrors}, ${set.limit}, ${set.alpha}, ${set.beta}
\tsum := failed*math.Log(p1/p0) + (total-failed)*math.Log((1-p1)/(1-p0))
\treturn sum <= math.Log(beta/(1-alpha)), sum >= math.Log((1-beta)/alpha)
}\n`

const sprtLimitations = (set: ReleaseParams): readonly string[] =>
  applicable(
    !(hasCanaryAnalysis(set) && set.judge === 'sprt') && 'The simulation did not use the SPRT judge.',
    set.minSamples + set.latencyLimit > 0 && 'This function applies no minimum sample size or response time limit.',
  )

const manifest = (generate: typeof exportArgo) =>
  ({ language: 'yaml', text: (set: ReleaseParams, name = 'app') => generate(set, kubernetesName(name)) }) as const

/** Exporters for Argo Rollouts, Kubernetes, Flagger and Go. */
export const exporters: readonly Exporter<typeof params>[] = [
  {
    key: 'argo',
    label: 'Argo Rollouts',
    evidence: validated(
      'kube-apiserver 1.34.3 with the project’s CRDs',
      'The error-rate query was compared using promtool 2.42.0. The Argo controller was not run.',
    ),
    ...manifest(exportArgo),
    limitations: argoLimitations,
  },
  {
    key: 'deployment',
    label: 'Deployment',
    evidence: compared('Kubernetes 1.34.3', COMPARED_ONCE),
    ...manifest(exportDeployment),
    limitations: deploymentLimitations,
  },
  {
    key: 'flagger',
    label: 'Flagger',
    evidence: customResource,
    ...manifest(exportFlagger),
    limitations: flaggerLimitations,
  },
  { key: 'sprt', label: 'SPRT in Go', evidence: goCompiler, language: 'go', text: sprt, limitations: sprtLimitations },
]
