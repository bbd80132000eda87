// Reads the probes in the output of `kubectl describe pod`.

const VALUES = /delay=(\d+)s timeout=(\d+)s period=(\d+)s #success=(\d+) #failure=(\d+)/
const PROBE = new RegExp(String.raw`^[ \t]*(Liveness|Readiness|Startup): .{0,2000}\b${VALUES.source}`)
const SECTION = /^[ \t]*(Init |Ephemeral )?Containers:[ \t]*$/
/** A container's name is in lower case, unlike the fields that kubectl prints. */
const CONTAINER_HEADING = /^[ \t]*([a-z0-9][a-z0-9-]{0,62}):[ \t]*$/
const DEFAULT_CONTAINER = /\bkubectl\.kubernetes\.io\/default-container: ([a-z0-9-]+)/
/**
 * The names of containers that a service mesh or an agent injects. Some are listed before the application's container.
 */
const SIDECAR = /^(?:(?:istio|linkerd|queue|cloud-?sql)-proxy|envoy|daprd|vault-agent|consul-dataplane|.*sidecar)$/

interface DescribedContainer {
  /** The container's name, or undefined if the pasted excerpt does not include its heading. */
  readonly name: string | undefined
  readonly isAuxiliary: boolean
  /** The container's probes as manifest lines, by kind (liveness, readiness or startup). */
  readonly probes: Map<string, string>
}

/** Returns a probe's handler as a manifest's field, if it is one that can decide a result. */
function handlerOf(line: string): string {
  const [, command] = /^[^:]*: +exec \[(.{1,2000})\] delay=/.exec(line) ?? []
  if (command) return `exec: { command: [${JSON.stringify(command)}] }, `
  return /^[^:]*: +tcp-socket /.test(line) ? 'tcpSocket: {}, ' : ''
}

function listProbedContainers(text: string): readonly DescribedContainer[] {
  const containers: DescribedContainer[] = []
  let isInit = false
  const begin = (name?: string): DescribedContainer => {
    const container = { name, isAuxiliary: isInit || SIDECAR.test(name ?? ''), probes: new Map<string, string>() }
    containers.push(container)
    return container
  }
  let current = begin()
  for (const line of text.split('\n')) {
    const section = SECTION.exec(line)
    const heading = CONTAINER_HEADING.exec(line)
    if (section) isInit = section[1] !== undefined
    if (section || heading) current = begin(heading?.[1])
    const [, kind, delay, timeout, period, success, failure] = PROBE.exec(line) ?? []
    if (!kind) continue
    // In an excerpt without headings, a second probe of the same kind must belong to the next container.
    if (current.probes.has(kind)) current = begin()
    const timers = `initialDelaySeconds: ${delay}, timeoutSeconds: ${timeout}, periodSeconds: ${period}`
    const thresholds = `successThreshold: ${success}, failureThreshold: ${failure}`
    current.probes.set(kind, `${kind.toLowerCase()}Probe: { ${handlerOf(line)}${timers}, ${thresholds} }`)
  }
  return containers.filter(({ probes }) => probes.size > 0)
}

function findMainContainer(text: string): DescribedContainer | undefined {
  const containers = listProbedContainers(text)
  const [, annotated] = DEFAULT_CONTAINER.exec(text) ?? []
  return (
    containers.find(({ name }) => name !== undefined && name === annotated) ??
    containers.find(({ isAuxiliary }) => !isAuxiliary) ??
    containers[0]
  )
}

/**
 * Turns the main container's probes into those of a manifest, and returns any other text unchanged. A probe's line is:
 * `Liveness: http-get http://:8080/health delay=30s timeout=1s period=10s #success=1 #failure=3`.
 */
export const readDescribedProbes = (text: string): string =>
  [...(findMainContainer(text)?.probes.values() ?? [])].join('\n') || text

/** Returns the notice for a text that `readDescribedProbes` has rewritten. */
export function describeDescribedProbes(text: string): string {
  const name = findMainContainer(text)?.name
  const container = name ? `the container ${name}` : 'the first container'
  return `Only the probes of ${container} in this pod description were read.`
}
