import { create } from 'zustand'
import type { AnyLab } from '../../../contract/lab.ts'
import type { ProjectFile } from '../../../formats/syntax/project.ts'

/** A place that can read what the user pasted or dropped. */
export interface ImportTarget {
  readonly title: string
  /** What it makes of the text. */
  readonly note: string
  /** Set for one that is so much likelier than the others that it opens without a question. */
  readonly isClearWinner?: boolean
  open(): void
}

/** The open dialog and its initial selection. */
export type DialogState =
  | { readonly shown: 'help' | 'switcher' | 'sequence' | 'sweep' | 'none' }
  | { readonly shown: 'share'; readonly expanded?: true; readonly isReply?: true }
  | { readonly shown: 'export'; readonly target?: string }
  | { readonly shown: 'plan'; readonly act?: string; readonly episode?: string | undefined }
  | { readonly shown: 'importTarget'; readonly choices: readonly ImportTarget[] }
  | { readonly shown: 'theory'; readonly law: string }
  | { readonly shown: 'system-import'; readonly text?: string; readonly files?: readonly File[] }
  | {
      readonly shown: 'import'
      /** The importer's lab, which opens only when the run starts. The default is the open lab. */
      readonly lab?: AnyLab
      readonly source: string
      readonly skipped?: readonly string[]
      readonly files?: readonly ProjectFile[] | undefined
    }

export const useDialogs = create<DialogState>()((): DialogState => ({ shown: 'none' }))

/** Opens a dialog, replacing any other. */
export const openDialog = (dialog: DialogState): void => useDialogs.setState(dialog, true)

export const closeDialog = (): void => openDialog({ shown: 'none' })

/** Share and Export take pictures of the stage, so it shows all its figures while one of them is open. */
export const useIsCapturing = (): boolean => useDialogs(({ shown }) => shown === 'share' || shown === 'export')
