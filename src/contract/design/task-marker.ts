/** Ends the text that a task runs, so that a link to that run keeps its meaning. Saved answers do not have it. */
export const TASK_MARKER = '\n%% reading: task 2'

/** The marker up to release 0.8.0, under which an arrow may react to an event that its mechanism cannot observe. */
const FIRST_TASK_MARKER = '\n%% reading: task'

export function withoutTaskMarker(text: string): string {
  const marker = [TASK_MARKER, FIRST_TASK_MARKER].find((each) => text.endsWith(each))
  return marker ? text.slice(0, -marker.length) : text
}
