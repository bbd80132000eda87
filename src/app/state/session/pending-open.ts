import type { Command, Frame } from '../../../worker/protocol.ts'

export type OpenCommand = Extract<Command, { readonly kind: 'open' }>

/** The latest `open` command, until its first frame arrives. The store may still hold the previous run. */
export const pendingOpen: {
  current: { command: OpenCommand; readonly done: (frame: Frame) => void } | undefined
} = { current: undefined }
