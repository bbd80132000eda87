import { labIds } from '../../labs/catalog.ts'
import { labIdInLink } from '../../scenario/sharing/codec.ts'
import { labOfFile, openingLink } from '../../scenario/sharing/lab-file.ts'

/**
 * Returns the fragment that opens a pasted link on this site, whichever site the link names. Other applications use
 * fragments too, so an unknown name, as in `https://app.example.com/#/settings`, counts only at this `origin`.
 */
export function findLinkFragment(link: string, origin: string): string | undefined {
  const file = labOfFile(link)
  const [, fragment] = /#(\/.*)/.exec(link) ?? []
  if (fragment === undefined) return file && labIds.includes(file) ? openingLink(file) : undefined
  const name = labIdInLink(fragment.replace(/^\/embed(?=\/)/, ''))
  const isOwn = /^<?#/.test(link) || link.replace(/^</, '').startsWith(`${origin}/`)
  return isOwn || name === undefined || name === 'system' || labIds.includes(name) ? fragment : undefined
}
