import { type EditorView, ViewPlugin } from '@codemirror/view'

const findClassTop = (view: EditorView): number =>
  view.lineBlockAt(Math.max(0, view.state.doc.toString().indexOf('export class'))).top

/** Returns the scroll position that keeps the class and the caret visible, if they were at the previous height. */
function findScrollTop(view: EditorView, previousHeight: number): number {
  const { clientHeight, scrollTop } = view.scrollDOM
  const wasVisible = (top: number): boolean => top >= scrollTop && top < scrollTop + previousHeight
  const classTop = findClassTop(view)
  // Text must not move needlessly while the learner types.
  const top =
    wasVisible(classTop) && !view.hasFocus ? Math.min(classTop, scrollTop + previousHeight - clientHeight) : scrollTop
  const { head } = view.state.selection.main
  const caret = view.lineBlockAt(head)
  if (head === 0 || !wasVisible(caret.top)) return top
  return Math.min(caret.top, Math.max(top, caret.bottom + view.defaultLineHeight - clientHeight))
}

/**
 * Opens the editor at the class, below its types, and keeps it in view when a run's results take part of the height.
 * `scrollIntoView` would also move the page.
 */
export const keepClassInView = ViewPlugin.define((view) => {
  let height = 0
  const observer = new ResizeObserver(() => {
    const previous = height
    height = view.scrollDOM.clientHeight || previous
    if (previous > 0 && height >= previous) return
    view.requestMeasure({
      read: () => (previous === 0 ? findClassTop(view) : findScrollTop(view, previous)),
      write: (top) => view.scrollDOM.scrollTo({ top }),
    })
  })
  observer.observe(view.scrollDOM)
  return { destroy: () => observer.disconnect() }
})
