import type { Locator, Page } from '@playwright/test'
import type { Turn } from '../src/contract/lesson-step.ts'
import { showSolution, waitForSuccess } from './lesson-page.ts'

/** Finds the picture's control for each part of a goal's solution. A handle comes with the value to drag it to. */
export function listPictureMoves(page: Page, { faults = [], solution }: Turn): { control: Locator; value?: number }[] {
  const find = (selector: string): Locator => page.locator(`.step-picture ${selector}:visible`).first()
  const presses = faults
    .filter(({ key }) => solution.faults?.includes(key))
    .map(({ on }) => ({ control: find(`[data-press="${on?.object}"]`) }))
  const settings = Object.entries(solution.set ?? {}).map(([name, value]) =>
    typeof value === 'number'
      ? { control: find(`.grip[data-changes="${name}"]`), value }
      : { control: find(`.press[data-changes="${name}"][value="${value}"]`) },
  )
  return [...presses, ...settings]
}

export const readHandle = async (handle: Locator): Promise<number> => Number(await handle.getAttribute('aria-valuenow'))

/** Moves a handle with the keyboard, to the first stop at or above `value`. */
export async function stepHandleTo(handle: Locator, value: number): Promise<void> {
  const max = Number(await handle.getAttribute('aria-valuemax'))
  const min = Number(await handle.getAttribute('aria-valuemin'))
  while ((await readHandle(handle)) < Math.min(value, max)) await handle.press('PageUp')
  while ((await readHandle(handle)) > Math.max(value, min)) await handle.press('PageDown')
  while ((await readHandle(handle)) < Math.min(value, max)) await handle.press('ArrowUp')
}

/** Meets a goal on the picture if all of its moves are there, or else with "Show me". Returns whether they were. */
export async function solveGoal(page: Page, turn: Turn): Promise<boolean> {
  const moves = turn.editsSystem ? [] : listPictureMoves(page, turn)
  const counts = await Promise.all(moves.map(({ control }) => control.count()))
  if (moves.length === 0 || counts.includes(0)) {
    await showSolution(page)
    return false
  }
  for (const { control, value } of moves) await (value === undefined ? control.click() : stepHandleTo(control, value))
  await waitForSuccess(page)
  return true
}

/** A mouse or a finger. */
export interface Pointer {
  press(control: Locator): Promise<void>
  down(x: number, y: number): Promise<unknown>
  move(x: number, y: number): Promise<unknown>
  up(): Promise<unknown>
}

export const mouseOf = ({ mouse }: Page): Pointer => ({
  press: (control) => control.click(),
  down: (x, y) => mouse.move(x, y).then(() => mouse.down()),
  move: (x, y) => mouse.move(x, y),
  up: () => mouse.up(),
})

export async function fingerOf(page: Page): Promise<Pointer> {
  const session = await page.context().newCDPSession(page)
  const touch = (type: 'touchStart' | 'touchMove' | 'touchEnd', ...touchPoints: { x: number; y: number }[]) =>
    session.send('Input.dispatchTouchEvent', { type, touchPoints })
  return {
    press: (control) => control.tap(),
    down: (x, y) => touch('touchStart', { x, y }),
    move: (x, y) => touch('touchMove', { x, y }),
    up: () => touch('touchEnd'),
  }
}

/** Drags a handle until it has `value`, and keeps holding it. */
export async function dragHandleTo(pointer: Pointer, handle: Locator, value: number): Promise<void> {
  await handle.hover({ trial: true })
  const box = (await handle.boundingBox())!
  const isVertical = (await handle.getAttribute('aria-orientation')) === 'vertical'
  let y = box.y + box.height / 2
  let x = box.x + box.width / 2
  await pointer.down(x, y)
  let travel = Math.sign(value - (await readHandle(handle))) * 64
  for (let moves = 0; moves < 20 && (await readHandle(handle)) !== value; moves += 1) {
    // After an overshoot, go back half as far.
    if (Math.sign(value - (await readHandle(handle))) !== Math.sign(travel)) travel /= -2
    if (isVertical) y -= travel
    else x += travel
    await pointer.move(x, y)
    // Pointer moves are delivered with the next frame.
    await handle.evaluate(() => new Promise((done) => requestAnimationFrame(() => requestAnimationFrame(done))))
  }
}

/** Makes the moves of a goal's solution on the picture. */
export async function solveWithPointer(page: Page, pointer: Pointer, turn: Turn): Promise<void> {
  for (const { control, value } of listPictureMoves(page, turn)) {
    if (value === undefined) await pointer.press(control)
    else await dragHandleTo(pointer, control, value).then(pointer.up)
  }
}
