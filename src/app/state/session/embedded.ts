/** URL fragment prefix of an embedded lab. */
export const EMBED_PREFIX = '#/embed'

/** Returns true if the current URL is an embed URL. */
export const isEmbedUrl = (): boolean => typeof location !== 'undefined' && location.hash.startsWith(`${EMBED_PREFIX}/`)

/** True if the page was loaded as an embed. Embeds use no storage and never change their URL. */
export const isEmbedded = isEmbedUrl()
