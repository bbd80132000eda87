import { renderToString } from 'react-dom/server'
import { expect, test } from 'vitest'
import { useRangeInput } from '../../src/view/touch/use-range-input.ts'

function Slider({ handlers, onValue }) {
  Object.assign(handlers, useRangeInput(onValue))
  return null
}

/** Presses the track at the value 7, moves by an offset, and ends with an event. Returns the values that were set. */
function touchTrack(pointerType: string, [clientX, clientY]: readonly number[], ending?: string) {
  const values: number[] = []
  const on = {}
  renderToString(<Slider handlers={on} onValue={(value) => values.push(value)} />)
  on.onPointerDown({ pointerType, clientX: 0, clientY: 0 })
  on.onChange({ target: { value: '7' } })
  on.onPointerMove({ clientX, clientY })
  if (ending) on[ending]()
  return values
}

test('a finger that scrolls from a slider’s track does not move it', () => {
  expect(touchTrack('touch', [8, -14], 'onTouchEnd')).toEqual([])
})

test('a tap, a sideways drag and a mouse each move it', () => {
  expect(touchTrack('touch', [1, 1], 'onPointerUp')).toEqual([7])
  expect(touchTrack('touch', [10, 2])).toEqual([7])
  expect(touchTrack('mouse', [0, 0])).toEqual([7])
})
