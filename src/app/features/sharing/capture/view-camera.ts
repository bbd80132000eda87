import { dropControlCharacters } from '../../../../base/text.ts'
import { formatTimestamp } from '../../../../base/units.ts'
import { describeChange } from '../../../../contract/display/text.ts'
import { canvasToPng } from '../../../charts/image-export.ts'
import { useSession } from '../../../state/session/session.ts'
import { getTextScale } from '../../../ui/text-scale.ts'
import { canReadPixels, NO_CANVAS_ACCESS } from './canvas-access.ts'
import { copyElement, withAncestors } from './copy-element.ts'
import { readPageStyles } from './page-styles.ts'
import { createSheet, NARROW_WIDTH, type Sheet } from './sheet.tsx'
import { createStyleSelector } from './style-selection.ts'

// The browser draws a copy of the view's markup, with the page's style sheets, as an SVG image.

const FOOTER_HEIGHT = 28
/** In a narrow view, the footer's action gets a line of its own, because it would be cut off. */
const NARROW_FOOTER_HEIGHT = 46

/**
 * CSS for capturing the page as an image. It stops animations, and hides scrollbars, buttons and anything marked
 * `data-picture="out"`. Hidden elements keep their room, so that nothing shifts. A button that also carries
 * information, such as a message or a chosen option, stays but is drawn as plain text.
 */
const IMAGE_STYLES = `
*, ::before, ::after { animation: none !important; transition: none !important; scrollbar-width: none !important }
[data-picture="out"], [data-picture="out"] * { visibility: hidden !important }
:is(.button, .icon-button, .text-button):not(.other-run *) { visibility: hidden !important }
.press-row > [data-picture="out"] { display: none !important }
.press { box-shadow: none !important }
.press > span { border-color: transparent !important; background: none !important; color: var(--ink) !important }
.image-footer { display: flex; align-items: center; gap: 16px; height: ${FOOTER_HEIGHT}px; padding: 0 14px; white-space: nowrap;
  border-top: 1px solid var(--line); background: var(--panel); color: var(--ink-2); font: 13px var(--font-sans);
  font-variant-numeric: tabular-nums }
.image-footer > :nth-child(2) { flex: 1; overflow: hidden; text-overflow: ellipsis; color: var(--ink); font-weight: 600 }
.image-footer[data-narrow] { flex-wrap: wrap; place-content: center space-between; row-gap: 2px;
  height: ${NARROW_FOOTER_HEIGHT}px }
.image-footer[data-narrow] > :nth-child(2) { flex-basis: 100%; min-height: 1lh; order: -1 }`

const isVisible = (element: Element): boolean => element.getClientRects().length > 0

/** Returns the element of the visible view. The message of its error completes "could not be saved: ". */
export function findView(): HTMLElement {
  const view = document.getElementById('view')
  if (!view || !isVisible(view)) throw new Error('no picture or diagram is on screen')
  return view
}

export const nextPaint = (): Promise<void> => new Promise((resolve) => requestAnimationFrame(() => setTimeout(resolve)))

/** Waits until elements have adapted to their size. That can take several rounds of measuring, or another drawing. */
export async function waitForLayout(elements: readonly HTMLElement[], signal?: AbortSignal): Promise<void> {
  const maxRounds = 30
  const read = (): string => elements.map(({ innerHTML }) => innerHTML).join()
  let before = ''
  for (let round = 0; round < maxRounds && read() !== before; round += 1) {
    before = elements.some((element) => element.querySelector('.diagram-wait')) ? '' : read()
    await nextPaint()
    await nextPaint()
    signal?.throwIfAborted()
  }
}

/** Lists the title, the view, the page's caption unless the view or the sheet has one, and the chart. */
function listParts({ element }: Sheet): readonly HTMLElement[] {
  const view = findView()
  const [title, results] = element.children as Iterable<HTMLElement>
  const captions = [...document.querySelectorAll<HTMLElement>('.paired-verdict, .caption')].filter(isVisible)
  const hasCaption = view.hasAttribute('data-recording') || captions.some((caption) => view.contains(caption))
  return [title!, view, ...(hasCaption ? [] : captions.slice(0, 1)), results!]
}

/** The sliders are not in the image, so its last line names the latest change, besides the lab and the time. */
function createFooter(isNarrow: boolean): HTMLElement {
  const footer = Object.assign(document.createElement('div'), { className: 'image-footer' })
  footer.toggleAttribute('data-narrow', isNarrow)
  const { lab, frame } = useSession.getState()
  if (!lab || !frame) return footer
  const act = frame.scenario.acts.findLast(({ at }) => at <= frame.position.time)
  const change = act ? `⚑ ${describeChange(lab, act, frame.params)}` : ''
  for (const textContent of [`Setpoint · ${lab.title}`, change, formatTimestamp(frame.position.time)])
    footer.append(Object.assign(document.createElement('span'), { textContent }))
  return footer
}

/** Draws the visible view on its sheet. Every picture has the size that they had when the camera was created. */
export interface ViewCamera {
  /** In CSS pixels. */
  readonly width: number
  readonly height: number
  /** Copies the page before it returns, so the page may change while the picture is being drawn. */
  take(scale: number): Promise<CanvasRenderingContext2D>
}

export async function createViewCamera(sheet: Sheet): Promise<ViewCamera> {
  if (!canReadPixels()) throw new Error(NO_CANVAS_ACCESS)
  const selectStyles = createStyleSelector((await readPageStyles()) + IMAGE_STYLES)
  const width = findView().clientWidth
  const heights = listParts(sheet).map((part) => Math.max(part.offsetHeight, part.scrollHeight))
  const isNarrow = width < NARROW_WIDTH
  const height = heights.reduce((sum, part) => sum + part, isNarrow ? NARROW_FOOTER_HEIGHT : FOOTER_HEIGHT)
  const { theme = 'light' } = document.documentElement.dataset
  const { backgroundColor } = getComputedStyle(document.body)
  const { fontSize } = getComputedStyle(document.documentElement)
  const copyPage = (): HTMLElement => {
    const page = document.createElement('div')
    for (const [index, part] of listParts(sheet).entries()) {
      const copy = copyElement(part)
      const size = `width: ${width}px; height: ${heights[index]}px; min-height: 0; max-height: none`
      copy.style.cssText += `; position: relative; inset: 0; margin: 0; ${size}`
      page.append(withAncestors(part, copy))
    }
    page.append(createFooter(isNarrow), document.getElementById('hatches')?.cloneNode(true) ?? '')
    return page
  }
  const take = async (scale: number): Promise<CanvasRenderingContext2D> => {
    const root = `data-theme="${theme}" style="font-size:${fontSize};--text-scale:${getTextScale()}"`
    const start = `<svg xmlns="http://www.w3.org/2000/svg" width="${width}" height="${height}" ${root}>`
    const frame = `<foreignObject width="${width}" height="${height}">`
    const markup = serialize(copyPage())
    const style = serialize(Object.assign(document.createElement('style'), { textContent: selectStyles(markup) }))
    const svg = `${start}${frame}${style}${markup}</foreignObject></svg>`
    const image = new Image()
    image.src = `data:image/svg+xml;charset=utf-8,${encodeURIComponent(svg)}`
    await image.decode()
    return paint(image, Math.round(width * scale), Math.round(height * scale), backgroundColor)
  }
  return { width, height, take }
}

/** A message or a label may hold characters that an image's XML cannot. */
const serialize = (node: Node): string => dropControlCharacters(new XMLSerializer().serializeToString(node))

function paint(image: HTMLImageElement, width: number, height: number, ground: string): CanvasRenderingContext2D {
  const canvas = Object.assign(document.createElement('canvas'), { width, height })
  const context = canvas.getContext('2d', { willReadFrequently: true })
  if (!context) throw new Error('this browser does not support a 2D canvas')
  context.fillStyle = ground
  context.fillRect(0, 0, width, height)
  context.drawImage(image, 0, 0, width, height)
  return context
}

/** Returns the visible view with its title, caption and chart as a PNG, at twice their size. */
export async function viewToPng(): Promise<Blob> {
  const sheet = createSheet(findView())
  try {
    sheet.show([], 0)
    await waitForLayout([sheet.element])
    const camera = await createViewCamera(sheet)
    return await canvasToPng((await camera.take(2)).canvas)
  } finally {
    sheet.remove()
  }
}
