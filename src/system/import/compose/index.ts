import type { ImportFailure } from '../../../contract/tools.ts'
import { noticeIf } from '../../../formats/config/config.ts'
import { describeIgnored } from '../../../formats/syntax/accounting.ts'
import { noticeTexts } from '../../../formats/syntax/notice.ts'
import { fieldOf } from '../../../formats/syntax/source.ts'
import { serviceSection } from '../../format/fields.ts'
import { MAX_SERVICES } from '../../format/limits.ts'
import { readWorkers, workOf } from '../concurrency.ts'
import { ServiceNotices } from '../dependencies.ts'
import type { ImportedGraph, ImportedService } from '../graph.ts'
import type { ReadOptions, SourceFile } from '../reader.ts'
import { declareKind, holdsData, roleNotices } from '../roles.ts'
import { LOW_CPU_NOTICE, MIN_CORES, readMaxConnections, SettingError, toSettings } from '../values.ts'
import { type Container, findHostPort, listContainers, readNumber, replicasOf } from './containers.ts'
import { ProjectFiles } from './files.ts'
import { mappingOf } from './merge.ts'
import { describeFiles, type Project, ProjectLoader } from './project.ts'
import { Wiring } from './wiring.ts'

/** The user can leave services out in the preview, so a file may have more than a system. */
const MAX_CONTAINERS = 3 * MAX_SERVICES

const READ_KEYS = new Set(
  `image build ports depends_on links environment command entrypoint container_name hostname networks profiles scale cpus
  labels network_mode deploy deploy.labels deploy.replicas deploy.resources`.split(/\s+/),
)

function toService(container: Container, notices: ServiceNotices): ImportedService {
  const { configuration, fields, hosts, key, name, role } = container
  // 0 means no limit.
  const limit = readNumber(key, 'cpus', fieldOf(fields, 'deploy', 'resources', 'limits', 'cpus') ?? fields['cpus'])
  if (limit && limit < MIN_CORES) notices.add(name, LOW_CPU_NOTICE)
  const replicas = replicasOf(container)
  const hostPort = findHostPort(container)
  const command = holdsData(role) ? configuration.map(({ text }) => text).join(' ') : ''
  const notify = (notice: string): void => notices.add(name, notice)
  const work = container.borrowsEnvironment ? undefined : workOf(container.isBackground, container.takesJobs)
  const { guessedWorkers, unusedLimits, workers } =
    role === 'application' ? readWorkers(configuration, work, notify) : {}
  const values = {
    replicas: replicas ?? 1,
    workers,
    cores: limit ? Math.max(MIN_CORES, limit) : undefined,
    maxConnections: readMaxConnections(command, fields['image'], notify),
  }
  try {
    return {
      name,
      ...(name !== key && { label: key.slice(0, 80) }),
      aliases: hosts,
      settings: {
        ...declareKind(name, fields['image'], role),
        ...(hostPort && { hostPort }),
        ...toSettings(serviceSection, values),
        ...(unusedLimits && { unusedLimits }),
      },
      guessedWorkers,
      defaulted: replicas === undefined ? ['replicas'] : [],
      placeholders: ['workers', 'queue', 'serviceTime', ...(limit ? (['cpuTime'] as const) : []), 'startupTime'],
    }
  } catch (error) {
    throw error instanceof SettingError ? new SettingError(`The service ${name}: ${error.message}`) : error
  }
}

function listIgnored({ keys }: Project, containers: readonly Container[]): readonly string[] {
  const paths = containers.flatMap(({ fields }) => {
    const resources = mappingOf(fieldOf(fields, 'deploy', 'resources'))
    return [
      ...Object.keys(fields),
      ...Object.keys(mappingOf(fields['deploy'])).map((key) => `deploy.${key}`),
      ...Object.entries(resources).flatMap(([kind, own]) => Object.keys(mappingOf(own)).map((key) => `${kind}.${key}`)),
    ].filter((path) => !READ_KEYS.has(path) && path !== 'limits.cpus')
  })
  const top = keys.filter((key) => !/^(?:services|include|version|name|x-.*)$/.test(key))
  return noticeTexts([...describeIgnored('the Compose file', top), ...describeIgnored('its services', paths)])
}

function toGraph(project: Project, files: ProjectFiles): ImportedGraph {
  const { size } = project.services
  if (size > MAX_CONTAINERS)
    throw new SettingError(`There are ${size} services, and a system has at most ${MAX_SERVICES}.`)
  const notices = new ServiceNotices()
  const all = listContainers(project, files)
  for (const { name, omission, role } of all) notices.add(name, omission ?? roleNotices[role])
  const kept = all.filter(({ omission, role }) => !omission && role !== 'load')
  if (kept.length === 0)
    throw new SettingError(['The Compose file has no service that runs by default.', ...project.missing].join(' '))
  const wiring = new Wiring(all, kept, notices).read()
  return {
    title: 'Imported Compose file',
    platform: 'compose',
    services: kept.map((container) => toService(container, notices)),
    ...wiring,
    missing: [
      ...project.missing,
      ...wiring.missing,
      ...noticeIf(kept.length > 1, 'Calls: a Compose file only suggests them. Check them, or merge traces.'),
    ],
    notices: [...describeFiles(project, files), ...notices.list()],
    ignored: listIgnored(project, kept),
  }
}

/** Reads the services of Compose files, with the calls that their dependencies and addresses suggest. Never throws. */
export async function readCompose(
  sources: readonly SourceFile[],
  { readFile }: ReadOptions,
): Promise<ImportedGraph | ImportFailure> {
  const files = new ProjectFiles(sources, readFile)
  try {
    return toGraph(await new ProjectLoader(files).load(), files)
  } catch (failure) {
    if (failure instanceof SettingError) return { failed: failure.message }
    throw failure
  }
}
