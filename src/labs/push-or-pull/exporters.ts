import { formatDuration } from '../../base/units.ts'
import type { Exporter } from '../../contract/tools.ts'
import { applicable, fileText, formatComments, formatSeconds } from '../../formats/export.ts'
import { customResource } from '../../formats/export-evidence.ts'
import type { FleetParams, params } from './params.ts'

const reconciler = ({ resyncEvery }: FleetParams): string =>
  fileText([
    ...formatComments('//', [
      'Reconcile on every change and also periodically, because workers can die without an event.',
      resyncEvery === 0 ? 'Resync is disabled, so drift persists until the next change.' : undefined,
    ]),
    'func (r *Agents) Reconcile(ctx context.Context, req ctrl.Request) (ctrl.Result, error) {',
    '\tvar agent v1.Agent',
    '\tif err := r.Get(ctx, req.NamespacedName, &agent); err != nil {',
    '\t\treturn ctrl.Result{}, client.IgnoreNotFound(err)',
    '\t}',
    '	// Set the absolute count rather than a delta, so that retries are idempotent.',
    '\tif err := r.runWorkers(ctx, &agent, agent.Spec.Workers); err != nil {',
    '\t\treturn ctrl.Result{}, err',
    '\t}',
    resyncEvery > 0
      ? `\treturn ctrl.Result{RequeueAfter: ${resyncEvery} * time.Millisecond}, nil`
      : '\treturn ctrl.Result{}, nil',
    '}',
  ])

const informer = ({ resyncEvery }: FleetParams): string =>
  fileText([
    ...formatComments('//', [
      'A resync replays every cached object to the handler. It does not query the server. The minimum period is 1 s.',
      'The reflector reconnects with jittered exponential backoff, from 0.8 s up to 30 s.',
    ]),
    `factory := informers.NewSharedInformerFactory(clientset, ${resyncEvery}*time.Millisecond)`,
  ])

const ansible = ({ pullEvery }: FleetParams): string => {
  const minutes = Math.max(1, Math.round(pullEvery / 60_000))
  return fileText([
    ...formatComments('#', [
      'The random sleep spreads the hosts’ polls over the interval. flock prevents overlapping runs.',
      pullEvery < 60_000
        ? `Raised the poll interval from ${formatDuration(pullEvery)} to cron’s minimum of one minute.`
        : undefined,
    ]),
    `*/${minutes} * * * * flock -n /run/lock/ansible-pull ansible-pull ` +
      `--url https://git.example.org/site.git --sleep ${minutes * 60 - 1}`,
    '# Avoid --only-if-changed, which would leave drift unrepaired between changes.',
  ])
}

const flux = ({ pullEvery }: FleetParams): string =>
  fileText([
    '# New commits are fetched at the GitRepository’s own interval. Set that as well.',
    'apiVersion: kustomize.toolkit.fluxcd.io/v1',
    'kind: Kustomization',
    'metadata:',
    '  name: agents',
    'spec:',
    `  interval: ${formatSeconds(Math.max(60_000, pullEvery))} # corrects drift even without a change; minimum one minute`,
    '  prune: true',
    '  sourceRef: { kind: GitRepository, name: site }',
    '  path: ./agents',
  ])

const watchLimitations = ({ way }: FleetParams): readonly string[] =>
  applicable(way !== 'watch' && 'This code implements the Watch strategy, not the selected one.')

const pullLimitations = ({ pullEvery, way }: FleetParams): readonly string[] =>
  applicable(
    way !== 'pull' && 'This file implements the Pull strategy, not the selected one.',
    pullEvery < 60_000 &&
      `It polls once a minute instead of every ${formatDuration(pullEvery)}, so it converges more slowly.`,
  )

/** Exports the current settings as configuration or code for real systems. */
export const exporters: readonly Exporter<typeof params>[] = [
  { key: 'reconciler', label: 'controller-runtime', language: 'go', text: reconciler, limitations: watchLimitations },
  { key: 'informer', label: 'client-go informer', language: 'go', text: informer, limitations: watchLimitations },
  { key: 'ansible', label: 'Ansible pull', language: 'shell', text: ansible, limitations: pullLimitations },
  { key: 'flux', label: 'Flux', evidence: customResource, language: 'yaml', text: flux, limitations: pullLimitations },
]
