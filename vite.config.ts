import { readFileSync } from 'node:fs'
import react from '@vitejs/plugin-react'
import type { Plugin } from 'vite'
import { defineConfig } from 'vitest/config'
import { chunks } from './src/tooling/chunks.mjs'
import { drawings } from './src/tooling/drawings.mjs'
import { listFiles } from './src/tooling/fingerprint.mjs'
import { firstFiles } from './src/tooling/first-files.mjs'
import { icons } from './src/tooling/icons.mjs'
import { lessonGoal } from './src/tooling/lesson-goal.mjs'
import { licences } from './src/tooling/licences.mjs'
import { markdown } from './src/tooling/markdown.mjs'
import { offline } from './src/tooling/offline.mjs'
import { quickJs, quickJsScript } from './src/tooling/quickjs.mjs'
import { site } from './src/tooling/site.mjs'
import { shareWorkerChunks } from './src/tooling/worker-entry.mjs'

/** Allows same-origin scripts only, and the sandbox's WebAssembly. Hosts can send the same directive as a header. */
const scriptPolicy = "script-src 'self' 'wasm-unsafe-eval'"

/** Adds a Content Security Policy to the built page, so that text from a shared link can never run as code. */
function contentSecurityPolicy(): Plugin {
  return {
    name: 'setpoint:content-security-policy',
    apply: 'build',
    transformIndexHtml: {
      order: 'post',
      handler() {
        const content = [
          "default-src 'self'",
          scriptPolicy,
          "style-src 'self' 'unsafe-inline'",
          "img-src 'self' data: blob:",
          "font-src 'self' data:",
          "connect-src 'self' data: blob:",
          "object-src 'none'",
          "base-uri 'none'",
          "form-action 'none'",
        ].join('; ')
        return [{ tag: 'meta', attrs: { 'http-equiv': 'Content-Security-Policy', content }, injectTo: 'head-prepend' }]
      },
    },
  }
}

/** Serves `vite preview --mode e2e` without compression, which would cost CPU time on every page load of every test. */
function uncompressedPreview(): Plugin {
  return {
    name: 'setpoint:uncompressed-preview',
    apply: (_, { mode }) => mode === 'e2e',
    configurePreviewServer({ middlewares }) {
      middlewares.use((request, _, next) => {
        request.headers['accept-encoding'] = 'identity'
        next()
      })
    },
  }
}

/** Leaves out Mermaid's own copy of ELK (1.5 MB). The page lays out diagrams with dagre, and never requests it. */
function withoutMermaidElk(): Plugin {
  const stub = '\0mermaid-elk'
  return {
    name: 'setpoint:without-mermaid-elk',
    apply: 'build',
    enforce: 'pre',
    resolveId: (id, importer = '') =>
      id.startsWith('elkjs/') && /node_modules[\\/]mermaid[\\/]/.test(importer) ? stub : undefined,
    load: (id) =>
      id === stub
        ? `export default class { constructor() { throw new Error('This build has no ELK for Mermaid.') } }`
        : undefined,
  }
}

/** The test files that declare a document with `@vitest-environment`. A build has no tests to read. */
const withDocument = (process.env['VITEST'] ? listFiles('tests') : [])
  .filter((file) => file.endsWith('.test.ts') && readFileSync(file, 'utf8').includes('@vitest-environment'))
  .map((file) => file.replaceAll('\\', '/'))

/** Tests that use stores, a document, other globals or Vite's plugins: each file runs in its own process. */
const withGlobals = [
  ...withDocument,
  'tests/**/*.test.tsx',
  'tests/app/{shell,state}/**/*.test.ts',
  'tests/app/features/{course/practice/progress,play/plan/plan,play/sweep/sweep,sharing/capture/capture}.test.ts',
  'tests/**/{mermaid,client}.test.ts',
]

/** Simulation-heavy tests, which `npm run test:extended` runs instead of `npm test`. */
const slow = [
  'tests/{contract,wide-ranges}.test.ts',
  'tests/app/features/course/practice/answers.test.ts',
  'tests/app/features/site/symptoms/{advice,symptoms,wide-inputs}.test.ts',
  'tests/cli/{jobs,package,public-reports,sim,sim-many,system,upgrade}.test.ts',
  'tests/design/{exercises,language}.test.ts',
  'tests/engines/**/*properties.test.ts',
  'tests/experiment/unfinished.test.ts',
  'tests/formats/config/{accounting,round-trip,workloads}.test.ts',
  'tests/labs/*/design.test.ts',
  'tests/labs/production-values.test.ts',
  'tests/system/analysis/{fix-incidents,fix-verdicts,weak-point-timing}.test.ts',
  'tests/system/drills/{exercise,outages,own-system}.test.ts',
  'tests/system/examples/incidents.test.ts',
  'tests/system/format/effects.test.ts',
  'tests/system/model/{random-concepts,random-controllers,random-systems,theory}.test.ts',
  'tests/tasks/challenge/generated.test.ts',
  'tests/theory/*.test.ts',
]

/** Its tight loops run up to four times slower after other tests have made the engines' call sites megamorphic. */
const theoryRows = 'tests/theory/rows.test.ts'

/** The slow tests that need a document, and so a process each. */
const slowIsolated = [
  'tests/app/diagram/prerendered.test.ts',
  'tests/app/features/sharing/export/text-formats.test.ts',
  'tests/machine/mermaid.test.ts',
]

/** These files run in both tiers, and register the contract rules of the tier that their project provides. */
const labContracts = 'tests/{labs/*,system}/contract.test.ts'

/** Node loads these tests itself, because Vite's module runner slows both loading and simulations down. */
const native = {
  experimental: { viteModuleRunner: false, nodeLoader: false },
  execArgv: ['--import', './src/tooling/source-hook.mjs'],
}

/**
 * For processes that run many models briefly, where V8's optimising compiler takes a third of the CPU time. With less
 * inlining, it saves more than the slower code costs.
 */
const nativeShared = {
  ...native,
  isolate: false,
  execArgv: [...native.execArgv, '--max-inlined-bytecode-size-cumulative=300'],
}

export default defineConfig({
  // Relative, so that the built site works from any folder of any file host.
  base: './',
  // React Flow imports a shim for React 17 and 18. React 19 has that runtime built in.
  resolve: { alias: { 'react-compiler-runtime': 'react/compiler-runtime' } },
  plugins: [
    markdown(),
    quickJs(),
    quickJsScript(),
    lessonGoal(),
    react(),
    drawings(),
    withoutMermaidElk(),
    shareWorkerChunks(),
    icons(),
    chunks(),
    firstFiles(),
    contentSecurityPolicy(),
    licences(),
    site(process.env),
    offline(),
    uncompressedPreview(),
  ],
  // The end-to-end tests use this server, so they verify that the page works under the header.
  preview: { headers: { 'Content-Security-Policy': scriptPolicy } },
  build: {
    target: 'es2023',
    sourcemap: true,
    // An inlined font would be downloaded with the first stylesheet, also where no text needs it.
    assetsInlineLimit: (file) => (file.endsWith('.woff2') ? false : undefined),
    // Mermaid is large and lazy-loaded; `src/tooling/size.mjs` enforces the budget of the first picture.
    chunkSizeWarningLimit: 2500,
  },
  test: {
    projects: [
      { extends: true, test: { name: 'page', include: withGlobals, exclude: slowIsolated } },
      // The other tests have no side effects, so they share a process and load each lab once.
      {
        extends: true,
        test: {
          name: 'pure',
          include: ['tests/**/*.test.ts'],
          exclude: [...withGlobals, ...slow, ...slowIsolated],
          ...nativeShared,
        },
      },
      {
        extends: true,
        test: {
          name: 'slow',
          include: [...slow, labContracts],
          exclude: [theoryRows],
          provide: { isSlowTier: true },
          // The longest search for fixes takes about 20 s, and several times that on a slow, busy machine.
          testTimeout: 180_000,
          ...nativeShared,
        },
      },
      { extends: true, test: { name: 'slow-isolated', include: slowIsolated } },
      // Projects start in alphabetical order, so this long file leaves no core idle at the end.
      { extends: true, test: { name: 'formulas', include: [theoryRows], testTimeout: 180_000, ...native } },
    ],
    maxWorkers: '100%',
    setupFiles: ['tests/setup.ts'],
    environment: 'node',
    // Property tests and full simulations are slow on a busy machine.
    testTimeout: 60_000,
  },
})
