import { formatCount } from '../../../base/units.ts'
import type { ImportFailure } from '../../../contract/lesson.ts'
import { noticeIf } from '../../../formats/config/config.ts'
import { podSpecOf, readObjects } from '../../../formats/config/kubernetes.ts'
import { getObjectName } from '../../../formats/config/rollout/plan.ts'
import { describeIgnored, trackReads } from '../../../formats/syntax/accounting.ts'
import type { Fields } from '../../../formats/syntax/fields.ts'
import { lineAt } from '../../../formats/syntax/json-error.ts'
import { noticeTexts } from '../../../formats/syntax/notice.ts'
import { fieldOf, itemsOf, scalarText } from '../../../formats/syntax/source.ts'
import { HELM_TEMPLATE } from '../../../formats/syntax/yaml.ts'
import { serviceSection } from '../spec/fields.ts'
import { MAX_SERVICES } from '../spec/limits.ts'
import { type Address, isAt, isInNamespace, listAddresses, listBackends, namespaceOf, selects } from './addresses.ts'
import { readAutoscaler } from './autoscaler.ts'
import type { ImportedCall, ImportedGraph, ImportedService } from './graph.ts'
import { findLine } from './locate.ts'
import { findReferencedWorkload, withTemplateOf } from './rollout.ts'
import { createNamer, type Settings } from './topology.ts'
import { SettingError, toSettings } from './values.ts'
import { mainContainerOf, readWorkload } from './workload.ts'

const LOAD_GENERATOR = /^(?:load-?(?:gen|generator|test)|locust|k6)$/

const WORKLOADS = ['Deployment', 'StatefulSet', 'Rollout']
const ROUTES = ['Ingress', 'HTTPRoute', 'GRPCRoute']

const isExposed = (service: Fields): boolean =>
  /^(?:LoadBalancer|NodePort)$/.test(scalarText(fieldOf(service, 'spec', 'type')) ?? '')

const kindAndName = (object: Fields): string =>
  `${scalarText(object['kind']) ?? 'Object'} ${getObjectName(object) ?? 'without a name'}`

/** A workload with the Services in front of it. */
interface Member {
  readonly name: string
  readonly object: Fields
  readonly services: readonly Fields[]
}

/** Turns the objects of one import into a topology, and records what it leaves out. Throws `SettingError`. */
class ClusterReader {
  readonly #text: string
  readonly #objects: readonly Fields[]
  readonly #used = new Set<Fields>()
  /** The services to which each notice applies, so that a repeated one is shown once. */
  readonly #notices = new Map<string, string[]>()
  readonly #ignored: string[] = []
  readonly #members: readonly Member[]
  readonly #services: ImportedService[] = []
  readonly #calls: ImportedCall[] = []
  readonly #entryPoints: string[] = []

  constructor(text: string, objects: readonly Fields[]) {
    this.#text = text
    this.#objects = objects
    this.#members = this.#findMembers()
  }

  read(): ImportedGraph {
    for (const backend of this.#ofKind(...ROUTES).flatMap(listBackends))
      this.#entryPoints.push(...this.#resolve(backend).map(({ name }) => name))
    for (const member of this.#members) this.#readMember(member)
    const names = new Set(this.#services.map(({ name }) => name))
    const routing = this.#ofKind('Service', 'ConfigMap', ...ROUTES)
    for (const object of routing) this.#used.add(object)
    const unused = this.#objects.filter((object) => !this.#used.has(object))
    const orphans = unused.filter(({ kind }) => kind === 'HorizontalPodAutoscaler').map(kindAndName)
    return {
      title: 'Imported manifests',
      services: this.#services,
      calls: this.#calls.filter(({ to }) => names.has(to)),
      entryPoints: this.#entryPoints.filter((name) => names.has(name)),
      missing: noticeIf(
        names.size > 1,
        'Calls: manifests do not declare them. Add the missing ones, or merge a flowchart.',
      ),
      notices: [
        ...[...this.#notices].map(([notice, subjects]) => `${subjects.join(', ')}: ${notice}`),
        ...orphans.map((hpa) => `${hpa} was ignored, because its workload is missing or has another HPA.`),
      ],
      ignored: [
        ...noticeTexts(describeIgnored('the manifests', unused.map(kindAndName))),
        ...noticeIf(
          routing[0],
          'Services, routes, ConfigMaps and environment variables were used only to find calls and traffic.',
        ),
        ...this.#ignored,
      ],
    }
  }

  #resolve(address: Address): readonly Member[] {
    return this.#members.filter(({ services }) => services.some((service) => isAt(service, address)))
  }

  #readMember(member: Member): void {
    const { name, object } = member
    const isLoad = LOAD_GENERATOR.test(name) && this.#members.length > 1
    const { result: addresses, unread } = trackReads({ [kindAndName(object)]: object['spec'] }, () => {
      if (!isLoad) this.#services.push(this.#readService(member))
      return listAddresses(object, mainContainerOf(object), this.#ofKind('ConfigMap'))
    })
    if (isLoad) this.#note(name, 'A load generator is read as traffic, not as a service.')
    else this.#ignored.push(...noticeTexts(unread).map((notice) => notice.replaceAll('template.spec.', '')))
    if (member.services.some(isExposed)) this.#entryPoints.push(name)
    for (const { variable, ...address } of addresses) {
      const [callee, ...others] = this.#resolve(address)
      if (!callee || callee === member || others.includes(member)) continue
      if (others.length > 0)
        this.#note(name, `The Service ${address.name} selects several workloads. Only ${callee.name} is called.`)
      const call = { from: name, to: callee.name, origin: `${variable} of ${name}`, settings: {} }
      if (isLoad) this.#entryPoints.push(callee.name)
      else this.#calls.push({ ...call, comment: `assumed from ${variable}`, isAssumed: true })
    }
  }

  #ofKind(...kinds: readonly unknown[]): readonly Fields[] {
    return this.#objects.filter(({ kind }) => kinds.includes(kind))
  }

  #note(name: string, notice: string): void {
    this.#notices.set(notice, [...new Set(this.#notices.get(notice)).add(name)])
  }

  /** Runs a reader, and adds the object and the line to its error. */
  #locating<T>(object: Fields, read: () => T): T {
    try {
      return read()
    } catch (error) {
      if (!(error instanceof SettingError)) throw error
      const line = findLine(this.#text, object, error.keys)
      throw new SettingError(`${line === undefined ? '' : `Line ${line}: `}${kindAndName(object)}: ${error.message}`)
    }
  }

  /** Lists the workloads. A Rollout replaces the one whose template it references. */
  #listWorkloads(): readonly Fields[] {
    const workloads = this.#ofKind(...WORKLOADS).map((object) => {
      const referenced = this.#locating(object, () => findReferencedWorkload(object, this.#objects))
      if (!referenced) return object
      this.#used.add(object).add(referenced)
      return withTemplateOf(object, referenced)
    })
    return workloads.filter((object) => !this.#used.has(object))
  }

  #findMembers(): readonly Member[] {
    const all = this.#listWorkloads()
    const stopped = all.filter((object) => fieldOf(object, 'spec', 'replicas') === 0)
    if (all.length - stopped.length > MAX_SERVICES + 1)
      throw new SettingError(`There are ${all.length} workloads, and a system has at most ${MAX_SERVICES} services.`)
    if (all.length === stopped.length) {
      const other = this.#objects.find(
        (object) => podSpecOf(object) && !WORKLOADS.includes(scalarText(object['kind']) ?? ''),
      )
      const unsupported = other ? `${kindAndName(other)} is not a supported kind of workload. ` : ''
      throw new SettingError(`${unsupported}There is no Deployment, StatefulSet or Rollout with replicas.`)
    }
    for (const object of stopped.slice(0, MAX_SERVICES))
      this.#note(getObjectName(object) ?? '', 'Left out because replicas is 0.')
    const nameOf = createNamer()
    const services = this.#ofKind('Service')
    return all
      .filter((object) => fieldOf(object, 'spec', 'replicas') !== 0)
      .map((object) => {
        const name = nameOf(getObjectName(object) ?? '')
        if (name !== getObjectName(object)) this.#note(name, `This is the name given to ${kindAndName(object)}.`)
        this.#used.add(object)
        return { name, object, services: services.filter((service) => selects(service, object)) }
      })
  }

  #readService({ name, object, services }: Member): ImportedService {
    const ports = services
      .flatMap((service) => itemsOf(fieldOf(service, 'spec', 'ports')))
      .map((port) => fieldOf(port, 'targetPort') ?? fieldOf(port, 'port'))
    const workload = this.#locating(object, () => readWorkload(object, ports))
    const notices = [...workload.notices]
    const hpa = this.#ofKind('HorizontalPodAutoscaler').find(
      (scaler) =>
        fieldOf(scaler, 'spec', 'scaleTargetRef', 'name') === getObjectName(object) &&
        (fieldOf(scaler, 'spec', 'scaleTargetRef', 'kind') ?? object['kind']) === object['kind'] &&
        isInNamespace(scaler, namespaceOf(object)),
    )
    if (hpa) this.#used.add(hpa)
    const autoscaler = hpa && this.#locating(hpa, () => readAutoscaler(hpa, workload.cpu, notices))
    const { cores, request } = workload.cpu
    let settings: Settings = workload.settings
    if (autoscaler) {
      const declared = Number(settings['replicas'] ?? 1)
      const replicas = Math.min(Number(autoscaler['max']), Math.max(Number(autoscaler['min']), declared))
      if (replicas !== declared)
        notices.push(`The run starts with ${formatCount(replicas, 'replicas')}, within the HPA’s range.`)
      const cpuRequest = cores === undefined ? request : undefined
      settings = {
        ...settings,
        replicas,
        ...this.#locating(object, () => toSettings(serviceSection, { cpuRequest })),
        autoscaler,
      }
    }
    for (const notice of noticeTexts(notices)) this.#note(name, notice)
    const original = getObjectName(object)
    return {
      name,
      ...(original !== undefined && original !== name && { label: original }),
      aliases: services.flatMap((service) => getObjectName(service) ?? []),
      settings,
      placeholders: [
        'replicas',
        'workers',
        'queue',
        'serviceTime',
        ...(autoscaler || cores ? (['cpuTime'] as const) : []),
        ...(cores || (autoscaler && !request) ? (['cores'] as const) : []),
        'startupTime',
      ],
    }
  }
}

/** Adds the line of a Helm template's first action to its error. Syntax errors have their line already. */
function locateError(text: string, { code, failed }: ImportFailure): ImportFailure {
  const template = code === 'helmTemplate' && HELM_TEMPLATE.exec(text)
  return { failed: template ? `Line ${lineAt(text, template.index)}: ${failed}` : failed }
}

/** Reads the Deployments, StatefulSets and Argo Rollouts in Kubernetes manifests, with their autoscalers. Never throws. */
export async function readManifests(text: string): Promise<ImportedGraph | ImportFailure> {
  const read = await readObjects(text, /\S/)
  if ('failed' in read) return locateError(text, read)
  if (read.errors[0]) return locateError(text, read.errors[0])
  try {
    return new ClusterReader(text, read.objects).read()
  } catch (failure) {
    if (failure instanceof SettingError) return { failed: failure.message }
    throw failure
  }
}
