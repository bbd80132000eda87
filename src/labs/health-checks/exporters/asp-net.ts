import type { Millis } from '../../../base/units.ts'
import { type CheckScope, endpointPath } from '../../../engines/health/endpoint.ts'
import { fileText, formatComments } from '../../../formats/export.ts'
import { type ExportedCheck, type HealthSettings, roundToThousandths } from './settings.ts'

const timeSpan = (time: Millis): string => `TimeSpan.FromMilliseconds(${roundToThousandths(time)})`

/** Exports ASP.NET Core health check registrations and endpoints. */
export function exportAspNet(settings: HealthSettings): string {
  const { checks, rules } = settings
  return fileText([
    ...formatComments('//', notesOf(settings)),
    'using Microsoft.AspNetCore.Diagnostics.HealthChecks;',
    'using Microsoft.Extensions.Diagnostics.HealthChecks;',
    '',
    'var builder = WebApplication.CreateBuilder(args);',
    ...registrations(checks, settings),
    '',
    'var app = builder.Build();',
    `app.MapHealthChecks("${endpointPath.basic}");`,
    ...probe(endpointPath.ready, 'ready', rules.ready),
    ...probe(endpointPath.live, 'live', rules.live),
    'app.Run();',
  ])
}

function registrations(checks: readonly ExportedCheck[], { rules }: HealthSettings): readonly string[] {
  if (checks.length === 0) return ['builder.Services.AddHealthChecks();']
  const lines = checks.flatMap((check) => {
    const tags = [reads(check, rules.ready) ? '"ready"' : '', reads(check, rules.live) ? '"live"' : ''].filter(Boolean)
    return [
      `    .AddCheck<${className(check.name)}>(`,
      `        name: ${JSON.stringify(check.name)},`,
      `        failureStatus: HealthStatus.${check.critical ? 'Unhealthy' : 'Degraded'},`,
      `        tags: new string[] { ${tags.join(', ')}${tags.length > 0 ? ' ' : ''}},`,
      `        timeout: ${timeSpan(check.timeout)})`,
    ]
  })
  return ['builder.Services.AddHealthChecks()', ...lines.slice(0, -1), `${lines.at(-1)};`]
}

const reads = ({ critical, remote }: ExportedCheck, what: CheckScope): boolean =>
  what === 'all' || !remote || (what === 'critical' && critical)

/** Derives a valid C# class name: "api" becomes `ApiCheck`, and "2" becomes `HealthOf2Check`. */
function className(name: string): string {
  const words = name.split(/[^A-Za-z0-9]+/).filter(Boolean)
  const joined = words.map((word) => (word[0] ?? '').toUpperCase() + word.slice(1)).join('')
  return `${/^[A-Za-z]/.test(joined) ? joined : `HealthOf${joined}`}Check`
}

const probe = (path: string, tag: string, what: CheckScope): readonly string[] =>
  what === 'all'
    ? [`app.MapHealthChecks("${path}");`]
    : [
        `app.MapHealthChecks("${path}", new HealthCheckOptions`,
        '{',
        `    Predicate = check => check.Tags.Contains("${tag}"),`,
        '});',
      ]

function notesOf({ checks }: HealthSettings): readonly (string | undefined)[] {
  return [
    'Each class implements IHealthCheck and returns context.Registration.FailureStatus when its dependency fails.',
    'By default, Healthy and Degraded return 200, and Unhealthy returns 503.',
    'Checks run in parallel on every request. Results are not cached.',
    'The timeout only cancels the CancellationToken, so each check must pass that token to its dependency.',
    checks.some(({ rise, fall }) => rise > 1 || fall > 1)
      ? 'Consecutive success and failure thresholds are not supported. Every result applies immediately.'
      : undefined,
    `${endpointPath.detailed} requires a custom ResponseWriter.`,
  ]
}
