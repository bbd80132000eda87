import { execFileSync } from 'node:child_process'
import type { Plugin, Rolldown } from 'vite'
import { BUILDER_ROOTS, LAB_ROOT, selectPreloads } from './chunks.ts'

/** The ID of the element in `index.html` that holds the list. */
const ELEMENT_ID = 'first-files'
const ELEMENT = new RegExp(`(?<=id="${ELEMENT_ID}">)[^<]*`)
/** The list covers the imports of a lab's chunks, so the scripts that load them need no copy of it. */
const LAB_CHUNK = /\/(lab|View)-/
const STAGE_ROOTS = ['app/shell/workbench/Workbench.tsx', 'worker/entry.ts']
const LESSON_ROOTS = [...STAGE_ROOTS, 'app/shell/workbench/StepColumns.tsx', 'app/state/lesson/lesson-route.ts']
const PLAY_ROOTS = [...STAGE_ROOTS, 'app/diagram/Diagram.tsx']
const COLUMN_ROOTS = [
  'app/shell/workbench/SettingsColumn.tsx',
  'app/shell/workbench/ResultsColumn.tsx',
  'app/charts/Charts.tsx',
  'app/diagram/drawing-urls.ts',
]
const HOME_ROOTS = [
  'app/shell/pages/Home.tsx',
  'app/shell/pages/Showcase.tsx',
  'worker/entry.ts',
  'labs/circuit-breaker/lab.ts',
  'labs/circuit-breaker/View.tsx',
]

interface FirstFiles {
  readonly files: string[]
  /**
   * Indexes into `files` by route, such as `gossip/play`. The home page's is
   *   empty.
   */
  readonly pages: Record<string, number[]>
  /**
   * Indexes of Play's side columns and charts, which are requested once its own files have
   *   arrived.
   */
  readonly columns: number[]
}

/**
 * Lists in `index.html` the files that Play, each lesson, the builder and the home page need for their first picture.
 * `early.js` requests them; otherwise the page and the worker would discover them one import after another.
 */
export function firstFiles(): Plugin {
  return {
    name: 'setpoint:first-files',
    apply: 'build',
    config: () => ({
      build: {
        modulePreload: {
          resolveDependencies: (file, scripts, { hostId }) =>
            LAB_CHUNK.test(file) ? [] : selectPreloads(hostId, scripts),
        },
      },
    }),
    buildStart() {
      const args = ['--import', './src/tooling/source-hook.ts', 'src/tooling/diagrams-first.ts']
      const drawings = JSON.parse(execFileSync(process.execPath, args, { encoding: 'utf8', maxBuffer: Infinity }))
      for (const [lab, first] of Object.entries(drawings))
        this.emitFile({ type: 'asset', name: `${lab}.first.json`, source: JSON.stringify(first) })
    },
    transformIndexHtml: {
      order: 'post',
      handler: (html, { bundle = {} }) =>
        requestShellFirst(html).replace(ELEMENT, () => JSON.stringify(listFirstFiles(bundle, html))),
    },
  }
}

/**
 * Requests the shell's files ahead of `early.js`. Chromium does not look beyond a pending script in a page that has its
 * Content Security Policy in a `meta` element. The stylesheet stays behind, because the script would wait for it.
 */
function requestShellFirst(html: string): string {
  const scripts = /<script type="module"[^>]*><\/script>|<link rel="modulepreload"[^>]*>/g
  const styles = html.match(/<link rel="stylesheet"[^>]*>/g) ?? []
  const tags = [
    ...styles.map((tag) => tag.replace('"stylesheet"', '"preload" as="style"')),
    ...(html.match(scripts) ?? []),
  ]
  return html.replace(scripts, '').replace(/<script[^>]*early\.js/, (early) => tags.join('') + early)
}

/** @param html the built page */
export const readFirstFiles = (html: string): FirstFiles => JSON.parse(ELEMENT.exec(html)?.[0] ?? '')

function listFirstFiles(bundle: Rolldown.OutputBundle, html: string): FirstFiles {
  const chunks = Object.values(bundle).filter((file) => file.type === 'chunk')
  const modules = chunks.flatMap(({ fileName, moduleIds, facadeModuleId }) =>
    [...moduleIds, facadeModuleId ?? ''].map((id) => ({ id: id.replaceAll('\\', '/'), fileName })),
  )
  const chunksOf = (root: string) => {
    const found = modules.filter(({ id }) => id.endsWith(`/src/${root}`))
    if (found.length === 0) throw new Error(`The build has no src/${root}. Update first-files.ts.`)
    return found.map(({ fileName }) => fileName)
  }
  const roots = new Map([
    ['', HOME_ROOTS.flatMap(chunksOf)],
    ['system', [...STAGE_ROOTS, ...BUILDER_ROOTS].flatMap(chunksOf)],
  ])
  for (const { id, fileName } of modules) {
    const [, lab] = LAB_ROOT.exec(id) ?? []
    if (!lab) continue
    roots.set(lab, [...(roots.get(lab) ?? LESSON_ROOTS.flatMap(chunksOf)), fileName])
    if (id.endsWith('/course/steps.ts')) continue
    const drawing = Object.keys(bundle).filter((name) => name.startsWith(`assets/${lab}.first-`))
    roots.set(`${lab}/play`, [...(roots.get(`${lab}/play`) ?? [...PLAY_ROOTS.flatMap(chunksOf), ...drawing]), fileName])
  }
  const listNeeded = (names: readonly string[]) => withImports(bundle, names).filter((name) => !html.includes(name))
  const lengthOf = (name: string) => {
    const file = bundle[name]
    return (file?.type === 'chunk' ? file.code : (file?.source ?? '')).length
  }
  // `early.js` relies on the small files being first.
  const needs = [...roots].map(([page, names]) => ({
    page,
    names: listNeeded(names).sort((a, b) => lengthOf(a) - lengthOf(b)),
  }))
  const stage = listNeeded(PLAY_ROOTS.flatMap(chunksOf))
  const columns = listNeeded(COLUMN_ROOTS.flatMap(chunksOf))
    .filter((name) => !stage.includes(name))
    .sort((a, b) => lengthOf(b) - lengthOf(a))
  const files = [...new Set([...needs.flatMap(({ names }) => names), ...columns])]
  const toIndexes = (names: readonly string[]) => names.map((name) => files.indexOf(name))
  return {
    files,
    pages: Object.fromEntries(needs.map(({ page, names }) => [page, toIndexes(names)])),
    columns: toIndexes(columns),
  }
}

/** Adds the scripts and stylesheets that some chunks import statically. */
function withImports(bundle: Rolldown.OutputBundle, names: readonly string[]): string[] {
  const found = new Set(names)
  for (const name of found) {
    const file = bundle[name]
    if (file?.type !== 'chunk') continue
    for (const next of [...file.imports, ...(file.viteMetadata?.importedCss ?? [])]) found.add(next)
  }
  return [...found]
}
