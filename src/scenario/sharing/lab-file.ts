import { PLAY } from '../../contract/play.ts'

const LAB_FILE = /^[a-z]+:\/\/[^/?#]*\/(?:[^?#]*\/)?(?!index\.)([a-z-]+)\.html(?:[?#]|$)/i

/** The fragment, without its `#`, for which a lab's HTML file stands in an address that has none. */
export const openingLink = (lab: string): string => (lab === 'system' ? `/${lab}` : `/${lab}/${PLAY}`)

/** The lab after which the file of a URL is named, such as `gossip` for `https://example.org/gossip.html`. */
export const labOfFile = (url: string): string | undefined => LAB_FILE.exec(url)?.[1]
