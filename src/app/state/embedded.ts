/** What stands before a lab's link in the address of an embed. */
export const EMBED = '#/embed'

/** Whether the address is that of an embed. */
export const namesEmbed = (): boolean => typeof location !== 'undefined' && location.hash.startsWith(`${EMBED}/`)

/** The page was loaded as a figure in another page. It then stores nothing, and its address stays as it is. */
export const embedded = namesEmbed()
