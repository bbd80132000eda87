import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { parseSync, Visitor, type VisitorObject } from 'vite'
import { afterAll, expect, test } from 'vitest'

interface Source {
  readonly path: string
  readonly text: string
}

interface Rule {
  readonly name: string
  readonly files: RegExp
  readonly but?: RegExp
  /** Returns a short description of each violation in a file. */
  readonly offences: (source: Source) => readonly string[]
  /** A file that violates the rule, to prove that the rule can fail. */
  readonly planted: Source
}

const code = /^(src|tests|e2e)\/.*\.(ts|tsx|mjs)$/
const sourceCode = /^src\/.*\.(ts|tsx|mjs)$/

/** Maps a folder to the folder from which it may import only types. */
const typesOnly: Readonly<Record<string, string>> = {
  contract: 'sim',
  view: 'contract',
  scenario: 'sim',
  app: 'contract',
}

const rules: readonly Rule[] = [
  {
    name: 'the API, the CLI and the builder’s reports write links only through scenario/sharing/outgoing.ts',
    files: /^src\/(api|cli|system|worker|experiment)\//,
    offences: ({ text }) => text.match(/\bencode(?:Short)?Link\b/g) ?? [],
    planted: { path: 'src/cli/sim-link.ts', text: 'print(encodeShortLink(shared, lab))' },
  },
  {
    name: 'only the worker client creates workers',
    files: sourceCode,
    but: /^src\/worker\/client\.ts$/,
    offences: (source) => (/Worker\b/.test(source.text) ? found(source, newWorkers) : []),
    planted: { path: 'src/app/start.ts', text: 'export const worker = new Worker("x")' },
  },
  {
    name: 'only app/state/run and app/state/session write the session',
    files: sourceCode,
    but: /^src\/app\/state\/(run|session)\//,
    offences: ({ text }) => text.match(/\buseSession\s*\.setState\b|\bsetState\b[^=\n]*\} = useSession\b/g) ?? [],
    planted: { path: 'src/app/shell/App.tsx', text: 'useSession.setState({ playing: false })' },
  },
  {
    name: 'React.lazy is used only through ui/lazy.tsx, which adds an error boundary',
    files: /^src\/.*\.tsx$/,
    but: /^src\/app\/ui\/lazy\.tsx$/,
    offences: ({ text }) => text.match(/\blazy\(/g) ?? [],
    planted: { path: 'src/app/shell/App.tsx', text: "const Log = lazy(() => import('./Log.tsx'))" },
  },
  {
    name: 'simulation code avoids the ** operator, whose rounding differs between browsers',
    files: sourceCode,
    but: /^src\/(app|cli|tooling)\/|^src\/labs\/[^/]+\/View\.tsx$/,
    offences: (source) => (/(?<!\/)\*\*/.test(source.text) ? found(source, powers) : []),
    planted: { path: 'src/sim/exact.ts', text: 'let a = 2\na **= 3\nexport const b = a ** 2' },
  },
  {
    name: 'type-only dependencies between layers import no runtime code',
    files: /^src\/(contract|view|scenario|app)\/.*\.tsx?$/,
    offences: runtimeImports,
    planted: { path: 'src/contract/lab.ts', text: "import { type Model, run } from '../sim/model.ts'" },
  },
  {
    name: 'types use import statements, because the layer check misses inline import types',
    files: code,
    offences: (source) => (/\bimport\s*\(/.test(source.text) ? found(source, importTypes) : []),
    planted: { path: 'src/contract/lab.ts', text: "export type Model = import('../sim/model.ts').Model" },
  },
  {
    // The formatter wraps code at 120 columns but does not wrap strings or comments.
    name: 'a line has at most 130 characters',
    files: /^(src|tests|e2e)\/.*\.(ts|tsx|mjs|css)$/,
    offences: ({ text }) => text.split('\n').filter((line) => line.length > 130),
    planted: { path: 'src/base/units.ts', text: `// ${'word '.repeat(30)}` },
  },
  {
    // A linter's suppression must stay on one line.
    name: 'a comment is wrapped at 120 columns',
    files: /^(src|tests|e2e)\/.*\.(ts|tsx|mjs|css)$/,
    offences: ({ text }) => text.match(/^(?=.{121}) *(?:\/\*|\*|\/\/)(?! biome-ignore| oxlint-).*/gm) ?? [],
    planted: { path: 'src/base/units.ts', text: `// ${'word '.repeat(24)}` },
  },
  {
    name: 'object and array literals are written out instead of spread',
    files: code,
    offences: (source) => (/\.{3}[[{]/.test(source.text) ? found(source, literalSpreads) : []),
    planted: { path: 'src/base/units.ts', text: 'export const range = { ...{ min: 0, max: 1 }, step: 1 }' },
  },
  {
    name: 'variables are declared separately instead of destructured from an array literal',
    files: code,
    offences: (source) => (source.text.includes('] = [') ? found(source, tupleDeclarations) : []),
    planted: { path: 'src/base/units.ts', text: 'const [min, max] = [0, 1]' },
  },
  {
    name: 'file names are specific',
    files: /^(src|tests|e2e)\//,
    offences: ({ path }) => path.match(/\b(utils?|helpers?|common|misc|manager)\b/gi) ?? [],
    planted: { path: 'src/sim/heap-utils.ts', text: '' },
  },
  {
    name: 'comments contain no to-do markers',
    files: code,
    but: /^tests\/architecture\.test\.ts$/,
    offences: ({ text }) => text.match(/\b(TODO|FIXME|XXX|HACK)\b/g) ?? [],
    planted: { path: 'src/base/units.ts', text: '// TODO: units' },
  },
  {
    name: 'every source file belongs to a layer folder',
    files: sourceCode,
    but: /^src\/app\/(main\.tsx|markdown\.d\.ts)$/,
    offences: ({ path }) => path.match(/^src\/(?:app\/(?:features\/(?:[^/]+\/)?)?)?[^/]+$/) ?? [],
    planted: { path: 'src/clock.ts', text: '' },
  },
]

type Program = ReturnType<typeof parseSync>['program']

/** Syntax trees, which several rules share. */
const programs = new Map<Source, Program>()
afterAll(() => programs.clear())

const sources = ['src', 'tests', 'e2e'].flatMap(filesUnder)

test('there are files to check', () => {
  expect(sources.filter(({ path }) => path.startsWith('src/')).length).toBeGreaterThan(10)
})

test.each(rules)('$name', ({ files, but, offences }) => {
  const broken = sources
    .filter(({ path }) => files.test(path) && !but?.test(path))
    .flatMap((source) => offences(source).map((offence) => `${source.path}: ${offence}`))
  expect(broken).toEqual([])
})

test.each(rules)('detects a planted violation: $name', ({ files, but, offences, planted }) => {
  expect(files.test(planted.path) && !but?.test(planted.path)).toBe(true)
  expect(offences(planted)).not.toEqual([])
})

test('every lab folder is in the catalog', () => {
  const catalog = readFileSync('src/labs/manifests.ts', 'utf8')
  const folders = readdirSync('src/labs', { withFileTypes: true }).filter((entry) => entry.isDirectory())
  expect(folders.map(({ name }) => name).filter((name) => !catalog.includes(`'./${name}/manifest.ts'`))).toEqual([])
})

test('the lock file names no registry', () => {
  expect(readFileSync('package-lock.json', 'utf8')).not.toContain('"resolved"')
})

function filesUnder(folder: string): readonly Source[] {
  return readdirSync(folder, { withFileTypes: true, recursive: true })
    .filter((entry) => entry.isFile() && /\.(ts|tsx|mjs|css)$/.test(entry.name))
    .map((entry) => join(entry.parentPath, entry.name))
    .map((path) => ({ path: path.replaceAll('\\', '/'), text: readFileSync(path, 'utf8') }))
}

function found(source: Source, visitor: (report: (offence: string) => void) => VisitorObject): readonly string[] {
  const offences: string[] = []
  const visit = visitor((offence) => offences.push(offence))
  new Visitor(visit).visit(programOf(source))
  return offences
}

function newWorkers(report: (offence: string) => void): VisitorObject {
  return {
    NewExpression: ({ callee }) => callee.type === 'Identifier' && /Worker$/.test(callee.name) && report('new Worker'),
  }
}

function importTypes(report: (offence: string) => void): VisitorObject {
  return { TSImportType: () => report('import(...) as a type') }
}

function literalSpreads(report: (offence: string) => void): VisitorObject {
  const check = ({ argument }: { readonly argument: { readonly type: string } }): void => {
    if (argument.type === 'ObjectExpression') report('...{ }')
    if (argument.type === 'ArrayExpression') report('...[ ]')
  }
  return { SpreadElement: check, JSXSpreadAttribute: check }
}

function tupleDeclarations(report: (offence: string) => void): VisitorObject {
  return {
    VariableDeclarator({ id, init }) {
      if (id.type !== 'ArrayPattern' || init?.type !== 'ArrayExpression') return
      if (init.elements.every((element) => element?.type !== 'SpreadElement')) report('[a, b] = [x, y]')
    },
  }
}

function powers(report: (offence: string) => void): VisitorObject {
  return {
    BinaryExpression: ({ operator }) => operator === '**' && report(operator),
    AssignmentExpression: ({ operator }) => operator === '**=' && report(operator),
  }
}

/** Modules that may be imported at runtime: they only read declarations, and compute, parse and format values. */
const runtimeModules = [
  '/sim/exact.ts',
  '/contract/display/comparison-table.ts',
  '/contract/design/fenced-diagrams.ts',
  '/contract/display/diagram.ts',
  '/contract/display/differences.ts',
  '/contract/display/slider-stops.ts',
  '/contract/display/layout.ts',
  '/contract/display/setting-text.ts',
  '/contract/display/governed.ts',
  '/contract/display/next-transitions.ts',
  '/contract/guard.ts',
  '/contract/caption.ts',
  '/contract/condition.ts',
  '/contract/goal-text.ts',
  '/contract/param.ts',
  '/contract/play.ts',
  '/contract/preset-history.ts',
  '/contract/without.ts',
  '/contract/example.ts',
  '/contract/display/first-screen.ts',
  '/contract/range.ts',
  '/contract/step.ts',
  '/contract/derive.ts',
  '/contract/design/design-reading.ts',
  '/contract/design/design-slot.ts',
  '/contract/design/label-lines.ts',
  '/contract/design/task-marker.ts',
  '/contract/design/design-wording.ts',
  '/contract/system/lab.ts',
  '/contract/system/spec-import.ts',
  '/contract/structure-changes.ts',
  '/contract/display/text.ts',
  '/contract/display/guard-text.ts',
  '/contract/display/metric-text.ts',
  '/contract/chart.ts',
  '/contract/timeline.ts',
  '/contract/trace.ts',
  '/contract/display/visible-parts.ts',
  '/contract/display/comparison-text.ts',
]

function runtimeImports(source: Source): readonly string[] {
  const target = `/${typesOnly[source.path.split('/')[1] ?? '']}/`
  if (!source.text.includes(target)) return []
  return programOf(source).body.flatMap((node) => {
    if (node.type !== 'ImportDeclaration' || node.importKind === 'type') return []
    const values = node.specifiers.filter((part) => part.type !== 'ImportSpecifier' || part.importKind !== 'type')
    const empty = node.specifiers.length === 0
    if (runtimeModules.some((path) => node.source.value.endsWith(path))) return []
    return node.source.value.includes(target) && (empty || values.length > 0) ? [node.source.value] : []
  })
}

function programOf(source: Source): Program {
  const known = programs.get(source)
  if (known) return known
  const { program, errors } = parseSync(source.path, source.text)
  if (errors.length > 0) throw new Error(`${source.path}: ${errors[0]?.message}`)
  programs.set(source, program)
  return program
}
