import { BUILDER_ROOTS, LAB_ROOT } from './chunks.mjs'

/** The ID of the element in `index.html` that holds the list. */
const ELEMENT_ID = 'first-files'
const ELEMENT = new RegExp(`(?<=id="${ELEMENT_ID}">)[^<]*`)
const LESSON_ROOTS = ['app/shell/workbench/Workbench.tsx', 'app/state/lesson/lesson-route.ts', 'worker/entry.ts']
const HOME_ROOTS = [
  'app/shell/pages/Showcase.tsx',
  'worker/entry.ts',
  'labs/circuit-breaker/lab.ts',
  'labs/circuit-breaker/View.tsx',
]

/**
 * @typedef {object} FirstFiles
 * @property {string[]} files
 * @property {Record<string, number[]>} pages Indexes into `files` by lab ID. The home page has the empty ID.
 */

/**
 * Lists in `index.html` the files that each lesson, the builder and the home page need for their first picture.
 * `early.js` requests them all at once; otherwise the page and the worker would discover them one import after another.
 *
 * @returns {import('vite').Plugin}
 */
export function firstFiles() {
  return {
    name: 'setpoint:first-files',
    apply: 'build',
    transformIndexHtml: {
      order: 'post',
      handler: (html, { bundle = {} }) => html.replace(ELEMENT, () => JSON.stringify(listFirstFiles(bundle, html))),
    },
  }
}

/**
 * @param {string} html the built page
 * @returns {FirstFiles}
 */
export const readFirstFiles = (html) => JSON.parse(ELEMENT.exec(html)?.[0] ?? '')

/**
 * @param {import('vite').Rolldown.OutputBundle} bundle
 * @param {string} html
 * @returns {FirstFiles}
 */
function listFirstFiles(bundle, html) {
  const chunks = Object.values(bundle).filter((file) => file.type === 'chunk')
  const modules = chunks.flatMap(({ fileName, moduleIds, facadeModuleId }) =>
    [...moduleIds, facadeModuleId ?? ''].map((id) => ({ id: id.replaceAll('\\', '/'), fileName })),
  )
  const chunksOf = (/** @type {string} */ root) => {
    const found = modules.filter(({ id }) => id.endsWith(`/src/${root}`))
    if (found.length === 0) throw new Error(`The build has no src/${root}. Update first-files.mjs.`)
    return found.map(({ fileName }) => fileName)
  }
  const roots = new Map([
    ['', HOME_ROOTS.flatMap(chunksOf)],
    ['system', [...LESSON_ROOTS, ...BUILDER_ROOTS].flatMap(chunksOf)],
  ])
  for (const { id, fileName } of modules) {
    const [, lab] = LAB_ROOT.exec(id) ?? []
    if (lab) roots.set(lab, [...(roots.get(lab) ?? LESSON_ROOTS.flatMap(chunksOf)), fileName])
  }
  const needs = [...roots].map(([page, names]) => ({
    page,
    names: withImports(bundle, names).filter((name) => !html.includes(name)),
  }))
  const files = [...new Set(needs.flatMap(({ names }) => names))]
  return {
    files,
    pages: Object.fromEntries(needs.map(({ page, names }) => [page, names.map((name) => files.indexOf(name))])),
  }
}

/**
 * Adds the scripts and stylesheets that some chunks import statically.
 *
 * @param {import('vite').Rolldown.OutputBundle} bundle
 * @param {readonly string[]} names
 */
function withImports(bundle, names) {
  const found = new Set(names)
  for (const name of found) {
    const file = bundle[name]
    if (file?.type !== 'chunk') continue
    for (const next of [...file.imports, ...(file.viteMetadata?.importedCss ?? [])]) found.add(next)
  }
  return [...found]
}
