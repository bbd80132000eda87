import { spawnSync } from 'node:child_process'
import { existsSync, readFileSync } from 'node:fs'

/** Children inherit no proxy or program settings. Debian installs servers in /usr/sbin, outside a user's PATH. */
export const childEnvironment = { PATH: `${process.env['PATH']}:/usr/sbin` }

export const aptInstall = (name: string): string => `sudo apt-get install --no-install-recommends ${name}`

/** Returns undefined if the command is missing. Throws if it is present but broken. */
export function commandVersion(command: string, flag: string, pattern = /\d+\.\d+\.\d+/): string | undefined {
  const { error, stderr, stdout } = spawnSync(command, [flag], {
    env: childEnvironment,
    encoding: 'utf8',
    timeout: 60_000,
  })
  if (error && 'code' in error && error.code === 'ENOENT') return undefined
  const version = pattern.exec(`${stdout}${stderr}`)?.[0]
  if (!version) throw new Error(`${command} ${flag} printed no version: ${error?.message ?? stderr}`)
  return version
}

export function packageVersion(name: string): string | undefined {
  const manifest = new URL(`../../node_modules/${name}/package.json`, import.meta.url)
  return existsSync(manifest) ? (JSON.parse(readFileSync(manifest, 'utf8')) as { version: string }).version : undefined
}
