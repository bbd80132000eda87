/** Runs `action` now, or when the slider that is being dragged is released. Returns a function that cancels it. */
export function afterRelease(action: () => void): () => void {
  if (document.querySelector(':is(input, [role="slider"]):active'))
    addEventListener('pointerup', action, { once: true })
  else action()
  return () => removeEventListener('pointerup', action)
}
