import { LateBinding } from '../base/lazy.ts'
import type * as Recipes from './recipe/search.ts'
import { loadStepper } from './step-loader.ts'
import type * as Why from './why.ts'

export const explainer = new LateBinding<typeof Why & typeof Recipes>('The script that explains a run')

/**
 * Loads the code behind the Why panel and its steps. It must have finished before a session gets a `why` or `recipe`
 * command.
 */
export async function loadExplainer(): Promise<void> {
  const [{ explain }, { findRecipe }] = await Promise.all([
    import('./why.ts'),
    import('./recipe/search.ts'),
    loadStepper(),
  ])
  explainer.provide({ explain, findRecipe })
}
