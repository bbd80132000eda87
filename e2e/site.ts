import { readdirSync } from 'node:fs'
import { type PreviewServer, preview } from 'vite'

/** The folder of the build under test. */
export const dist = process.env['E2E_DIST'] ?? 'dist'

/** Returns the hashed file name of one of the build's scripts. */
export const findChunk = (name: string): string =>
  readdirSync(`${dist}/assets`).find((file) => file.startsWith(`${name}-`) && file.endsWith('.js'))!

/** Serves the build on a free port, for a test that needs to stop its server. */
export const startPrivateServer = (): Promise<PreviewServer> =>
  preview({ logLevel: 'silent', build: { outDir: dist }, preview: { port: 0, host: '127.0.0.1' } })
