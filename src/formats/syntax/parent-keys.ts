// Recognises a YAML snippet that was copied without its parent keys.
import { cleanPastedText } from './pasted.ts'

/** Stands for a key that the user names, such as that of a resilience4j instance. */
const NAME = 'myService'
const HPA = ['apiVersion: autoscaling/v2', 'kind: HorizontalPodAutoscaler']
const DEPLOYMENT = ['kind: Deployment']

interface Section {
  /** Keys that identify it, in lower case and without hyphens. */
  readonly keys: RegExp
  /** What the text must also have, if the keys are common words. */
  readonly needs?: RegExp
  /** Each place where it can stand. A key lists its alternatives with `|`, and the first is added. */
  readonly paths: readonly string[]
  /** The first lines of the Kubernetes object that has it. */
  readonly kind?: readonly string[]
}

const instanceOf = (module: string): readonly string[] => [`resilience4j.${module}.instances|configs.${NAME}`]

const SECTIONS: readonly Section[] = [
  {
    keys: /^(slidingwindow(type|size)|(failure|slowcall)ratethreshold|minimumnumberofcalls|\w+(inopen|inhalfopen)state)$/,
    paths: instanceOf('circuitbreaker'),
  },
  { keys: /^limit(for|refresh)period$/, paths: instanceOf('ratelimiter') },
  { keys: /^waitduration$/, paths: instanceOf('retry') },
  { keys: /^(consecutive(5xx|gateway)?errors|baseejectiontime)$/, paths: ['trafficPolicy.outlierDetection'] },
  { keys: /^(consecutive_5xx|base_ejection_time)$/, paths: ['outlier_detection'] },
  { keys: /^(min|max)replicas$/, paths: ['spec'], kind: HPA },
  { keys: /^scale(up|down)$/, paths: ['spec.behavior'], kind: HPA },
  { keys: /^stabilizationwindowseconds$/, paths: ['spec.behavior.scaleDown', 'spec.behavior.scaleUp'], kind: HPA },
  { keys: /^max(surge|unavailable)$/, paths: ['spec.strategy.rollingUpdate'], kind: DEPLOYMENT },
  { keys: /^type$/, needs: /\btype: *["']?(Recreate|RollingUpdate)\b/, paths: ['spec.strategy'], kind: DEPLOYMENT },
  { keys: /^(minready|progressdeadline)seconds$/, paths: ['spec'], kind: DEPLOYMENT },
  { keys: /^(initialdelay|period)seconds$/, paths: ['livenessProbe', 'readinessProbe', 'startupProbe'] },
]

/** A longer text is a whole file. */
const MAX_LENGTH = 20_000

/** A snippet below the keys that it lacked. */
export interface Completion {
  /** What was added: "resilience4j.circuitbreaker". */
  readonly parents: string
  readonly text: string
}

const normalize = (key: string): string => key.toLowerCase().replaceAll('-', '')

/** Lists each key of a YAML text together with those above it. */
function listKeyPaths(text: string): readonly (readonly string[])[] {
  const open: { readonly indent: number; readonly key: string }[] = []
  return [...text.matchAll(/^([ -]*)([\w.-]+):(?=\s|$)/gm)].map(([, { length } = '', key = '']) => {
    while ((open.at(-1)?.indent ?? -1) >= length) open.pop()
    open.push({ indent: length, key })
    return open.flatMap((each) => normalize(each.key).split('.'))
  })
}

function complete(
  text: string,
  present: readonly string[],
  path: string,
  kind: Section['kind'],
): readonly Completion[] {
  const keys = path.split('.').map((key) => key.split('|'))
  const count = keys.length - present.length
  const fits = present.every((key, at) => keys[count + at]?.some((each) => each === NAME || normalize(each) === key))
  const missing = keys.slice(0, Math.max(0, count)).map(([key]) => key)
  const head = kind && !/^\s*kind:/m.test(text) ? kind : []
  if (!fits || missing.length + head.length === 0) return []
  const indent = /^ *(?=[^\s#])/m.exec(text)?.[0] ?? ''
  const body = text.split('\n').map((line) => '  '.repeat(missing.length) + line.replace(new RegExp(`^${indent}`), ''))
  const lines = [...head, ...missing.map((key, depth) => `${'  '.repeat(depth)}${key}:`), ...body]
  return [{ parents: [head.at(-1), missing.join('.')].filter(Boolean).join(', '), text: lines.join('\n') }]
}

function completeSection(input: string, sections: readonly Section[]): readonly Completion[] {
  const text = input.length > MAX_LENGTH ? '' : cleanPastedText(input)
  const keyPaths = listKeyPaths(text)
  for (const { keys, kind, needs, paths } of sections) {
    const found = needs?.test(text) === false ? undefined : keyPaths.find((path) => keys.test(path.at(-1) ?? ''))
    if (found) return paths.flatMap((path) => complete(text, found.slice(0, -1), path, kind))
  }
  return []
}

/** Returns each way to add the parent keys that a snippet lacks. It is empty for a complete or an unknown text. */
export const addParentKeys = (input: string): readonly Completion[] => completeSection(input, SECTIONS)

/** Returns the Deployment of which a snippet such as `strategy:` with `type: Recreate` is a part, if it is one. */
export const completeDeployment = (input: string): Completion | undefined =>
  completeSection(
    input,
    SECTIONS.filter(({ kind }) => kind === DEPLOYMENT),
  )[0]
