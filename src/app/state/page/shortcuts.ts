export type KeyBindings = Readonly<Record<string, () => void>>

let pageKeys: KeyBindings = {}

/** Registers single-key shortcuts for a page other than a lab. Returns a cleanup function. */
export function setPageShortcuts(keys: KeyBindings): () => void {
  pageKeys = keys
  return () => {
    pageKeys = {}
  }
}

export const getPageShortcuts = (): KeyBindings => pageKeys
