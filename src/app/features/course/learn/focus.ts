/** Focuses an element after React has rendered the pending change. */
export function focusAfterRender(selector: string): void {
  requestAnimationFrame(() => document.querySelector<HTMLElement>(selector)?.focus({ preventScroll: true }))
}

/** Moves focus to the step's title, so that a screen reader announces the new step and Tab continues from there. */
export const focusStepTitle = (): void => focusAfterRender('.lesson-step h3')
