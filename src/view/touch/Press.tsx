import type { CSSProperties } from 'react'
import { type PressRequest, usePictureControls } from './controls.ts'
import './touch.css'

type PressProps = PressRequest & {
  /** The object's name, for screen readers: "Backend". */
  readonly name: string
  /** For one of many small objects: the action is named only on hover and focus, unless a lesson asks for it. */
  readonly quiet?: boolean
  /** Places the button over an object that is not its parent, such as a shape in an SVG. */
  readonly style?: CSSProperties
}

/** Turns its positioned parent into a button that names its action. Empty if the screen does not offer that action. */
export function Press({ name, quiet = false, style, ...request }: PressProps) {
  const action = usePictureControls().action(request)
  if (!action) return null
  return (
    <button
      type="button"
      className="press"
      data-picture="out"
      aria-label={`${action.label} (${name})`}
      aria-pressed={action.pressed}
      data-quiet={(quiet && action.pressed === undefined) || undefined}
      {...('param' in request && { 'data-changes': request.param, value: String(request.value) })}
      data-press={request.object}
      style={style}
      onClick={action.run}
    >
      <span>{action.label}</span>
    </button>
  )
}
