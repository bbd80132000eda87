import react from '@vitejs/plugin-react'
import type { Plugin } from 'vite'
import { defineConfig } from 'vitest/config'
import { licences } from './src/cli/licences.mjs'
import { markdown } from './src/cli/markdown.mjs'
import { offline } from './src/cli/offline.mjs'
import { site } from './src/cli/site.mjs'
import { entryAlone } from './src/cli/worker-entry.mjs'

/** Which scripts the page may run: its own files. Hosts may send the same. */
const scripts = "script-src 'self'"

/** Lets the built page run its own files and nothing else, whatever text a link brings. */
function contentSecurityPolicy(): Plugin {
  return {
    name: 'setpoint:content-security-policy',
    apply: 'build',
    transformIndexHtml: {
      order: 'post',
      handler() {
        const content = [
          "default-src 'self'",
          scripts,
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

/** Tests that use stores, a document or other globals: each file gets a process of its own. */
const withGlobals = ['tests/app/**/*.test.ts', 'tests/**/*.test.tsx', 'tests/**/{mermaid,client}.test.ts']

export default defineConfig({
  // Relative, so that the built site works from any folder of any file host.
  base: './',
  plugins: [markdown(), react(), contentSecurityPolicy(), licences(), site(process.env), offline()],
  worker: { format: 'es', plugins: () => [markdown(), entryAlone(), licences()] },
  // So that every journey in a browser shows that the page runs where the host sends this.
  preview: { headers: { 'Content-Security-Policy': scripts } },
  build: {
    target: 'es2023',
    sourcemap: true,
    // Mermaid is large and loads late; `src/cli/size.mjs` checks what loads first.
    chunkSizeWarningLimit: 2500,
    rolldownOptions: {
      output: {
        codeSplitting: { groups: [{ name: 'react', test: /node_modules[\\/](react|react-dom|scheduler)[\\/]/ }] },
      },
    },
  },
  test: {
    projects: [
      { extends: true, test: { name: 'page', include: withGlobals } },
      // The rest is pure, so its files share a process and load each lab once.
      { extends: true, test: { name: 'pure', include: ['tests/**/*.test.ts'], exclude: withGlobals, isolate: false } },
    ],
    maxWorkers: '100%',
    setupFiles: ['tests/setup.ts'],
    environment: 'node',
    // Properties and runs of labs take their time on a busy machine.
    testTimeout: 60_000,
  },
})
