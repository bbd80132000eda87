import type { Millis } from '../../../../base/units.ts'
import type { Position, Recipe, RecipeQuestion } from '../../../../worker/protocol.ts'
import { borrowRun } from '../../../state/run/lending.ts'
import { PLAYBACK_SPEEDS, pause, setPausePoint } from '../../../state/run/playback.ts'
import { addActs, openScenario, pushUndoStep } from '../../../state/run/run.ts'
import { sendCommand } from '../../../state/run/simulation-connection.ts'
import { playTo } from '../../../state/run/travel.ts'
import { getTuning, useSession } from '../../../state/session/session.ts'

/** Wall-clock time of one slice of the search, for which other commands may have to wait. */
const SLICE: Millis = 100
/** Playback speeds up until the way to the transition takes at most this much wall-clock time. */
const MAX_TRAVEL_TIME: Millis = 4000
const CHANGE = 'Make it happen'

type FoundRecipe = Exclude<Recipe, { kind: 'none' }>

let searches = 0

/** Searches from the paused run's position. Returns the function that cancels the search. */
export function requestRecipe(question: RecipeQuestion, onFound: (recipe: Recipe) => void): () => void {
  searches += 1
  const search = searches
  const keepsSettings = getTuning(useSession.getState()) !== undefined
  const searchOn = (): void => void sendCommand({ kind: 'recipe', search, ...question, keepsSettings, budget: SLICE })
  searchOn()
  // The command's promise would also wait for an unfinished Why, and then have that one's frame.
  return useSession.subscribe(({ frame }, before) => {
    if (frame === before.frame || frame?.recipe?.search !== search) return
    if (frame.recipe.result) onFound(frame.recipe.result)
    else searchOn()
  })
}

/** Returns the speed at which the run reaches a position within a few seconds. */
function chooseSpeed(destination: Position): number {
  const { frame, speed } = useSession.getState()
  const needed = Math.max(speed, (destination.time - (frame?.position.time ?? 0)) / MAX_TRAVEL_TIME)
  return PLAYBACK_SPEEDS.find((each) => each >= needed) ?? Math.max(...PLAYBACK_SPEEDS)
}

/** Applies a recipe as one undo step, and plays to its transition. Resolves with whether the run got there. */
export async function followRecipe(recipe: FoundRecipe): Promise<boolean> {
  if (recipe.kind === 'scenario') openScenario(recipe.scenario, false, { preset: recipe.preset })
  else if (recipe.acts.length > 0) void addActs(recipe.acts, CHANGE)
  else pushUndoStep(CHANGE, { separate: true })
  const { release, signal } = borrowRun({ kind: 'recipe' }, false)
  await sendCommand({ kind: 'resume' })
  if (signal.aborted) return false
  const { position } = recipe.arrival
  setPausePoint(undefined)
  const hasArrived = await playTo(position, chooseSpeed(position), signal)
  release()
  if (hasArrived) pause()
  return hasArrived
}
