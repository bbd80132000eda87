/** Completes "could not be saved: ". */
export const NO_CANVAS_ACCESS =
  'this browser does not let pages read a canvas. Allow that for this site, or take a screenshot'

/** A browser that guards against fingerprinting refuses to return a canvas's pixels, or returns noise. */
export function canReadPixels(): boolean {
  const context = document.createElement('canvas').getContext('2d', { willReadFrequently: true })
  if (!context) return false
  const colour = [40, 120, 200, 255]
  const tolerance = 4
  context.fillStyle = `rgb(${colour.slice(0, 3).join(' ')})`
  context.fillRect(0, 0, 4, 4)
  return context.getImageData(0, 0, 4, 4).data.every((value, index) => Math.abs(value - colour[index % 4]!) < tolerance)
}
