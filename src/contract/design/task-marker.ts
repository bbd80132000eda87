/** Ends the text that a task runs, so that a link to that run keeps its meaning. Saved answers do not have it. */
export const TASK_MARKER = '\n%% reading: task'

export const withoutTaskMarker = (text: string): string =>
  text.endsWith(TASK_MARKER) ? text.slice(0, -TASK_MARKER.length) : text
