import { LateBinding } from '../base/lazy.ts'
import type * as Why from './why.ts'

export const explainer = new LateBinding<typeof Why>('The script that explains a run')

/** Loads the code behind Why. It must have finished before a session gets a `why` command. */
export const loadExplainer = async (): Promise<void> => explainer.provide(await import('./why.ts'))
