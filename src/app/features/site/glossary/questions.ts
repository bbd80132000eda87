import {
  distanceTo,
  type ExplainedElement,
  findArrowTerm,
  findButtonTerm,
  findCoveredTerm,
  findMarkedTerm,
  findMissedTerm,
  findNearby,
  findPictureControl,
  findSetting,
  findTitleTerm,
  findValueTerm,
} from './subjects.ts'
import type { TermFinder } from './term-finder.ts'

/** A subject whose note is open. One that was pressed stays open when the pointer leaves. */
export type Question = ExplainedElement & { readonly by: 'hover' | 'focus' | 'press' }

/** Milliseconds for which a mouse must rest. */
const HOVER_DELAY = 300
/** This many pixels around a line of text make a target of 44 px. */
const FINGER_REACH = 14
/** In pixels. A term that competes with another target takes only the taps that are this close. */
const CLOSE_REACH = 4
/** In pixels. It spans the gap between a subject and its note, so that the mouse can move onto the note. */
const HOVER_SLACK = 6

const LABELLED_BUTTONS = '.fault-button, .switcher'

function findTouched(
  event: PointerEvent,
  target: Element,
  lab: string,
  finder: TermFinder,
): ExplainedElement | undefined {
  const nearby = findNearby(event, FINGER_REACH, lab, finder)
  return (
    findMissedTerm(event, finder) ??
    findCoveredTerm(event, CLOSE_REACH, lab, finder) ??
    findMarkedTerm(target) ??
    findPictureControl(target, nearby, finder) ??
    nearby ??
    findValueTerm(event, finder) ??
    findTitleTerm(event, finder) ??
    findArrowTerm(event, FINGER_REACH, finder) ??
    findButtonTerm(event, FINGER_REACH, finder)
  )
}

/** Reports what the user asks about by hover, focus or tap, until the returned function is called. */
export function listenForQuestions(
  lab: string,
  finder: TermFinder,
  onChange: (question?: Question) => void,
): () => void {
  const listening = new AbortController()
  const usedButtons = new WeakSet<Element>()
  let open: Question | undefined
  let pressed: ExplainedElement | undefined
  let isRepeat = false
  let resting: ReturnType<typeof setTimeout> | undefined
  const show = (subject?: ExplainedElement, by: Question['by'] = 'press'): void => {
    clearTimeout(resting)
    if (!open && !subject) return
    open = subject && { ...subject, by }
    onChange(open)
  }
  const listen = <Type extends keyof WindowEventMap>(
    type: Type,
    act: (event: WindowEventMap[Type], target: Element) => void,
  ): void =>
    addEventListener(
      type,
      (event) => act(event, event.target instanceof Element ? event.target : document.documentElement),
      { capture: true, signal: listening.signal },
    )

  listen('pointermove', (event, target) => {
    if (event.pointerType === 'touch' || event.buttons !== 0 || (open && open.by !== 'hover')) return
    const boxes = open ? [open.box, document.querySelector('.term-note')?.getBoundingClientRect()] : []
    if (boxes.some((box) => box && distanceTo(box, event) <= HOVER_SLACK)) return
    show()
    resting = setTimeout(
      () => target.isConnected && show(findMarkedTerm(target) ?? findNearby(event, 0, lab, finder), 'hover'),
      HOVER_DELAY,
    )
  })
  // The subject is taken as the finger lands, since it may move. It is shown at the click, which scrolling prevents.
  listen('pointerdown', (event, target) => {
    const touched = event.pointerType === 'touch' ? findTouched(event, target, lab, finder) : undefined
    const subject = findSetting(target) ?? touched ?? findMarkedTerm(target)
    isRepeat = open?.by === 'press' && open.element === subject?.element && open.term === subject.term
    // Action buttons are pressed often, so show the glossary note for a button's term only until its first use.
    const isKnown = subject?.action && usedButtons.has(subject.action)
    // A second tap closes the note. It also acts only on a button that says what it does.
    pressed = isKnown || (isRepeat && target.closest(LABELLED_BUTTONS)) ? undefined : subject
    if (!subject && !target.closest('.term-note')) show()
  })
  listen('click', (event, target) => {
    // A label would pass the click on to its control, and a link beside the finger would open.
    if (findSetting(target) || (pressed && target.closest('a'))) event.preventDefault()
    // A browser may move a tap's click to a button beside the finger.
    if (pressed && target.closest('button, [data-part], .d-drawing [data-state]')) event.stopPropagation()
    const button = target.closest(LABELLED_BUTTONS)
    if (button && !pressed) usedButtons.add(button)
    if (!target.closest('.term-note button')) show(isRepeat ? undefined : pressed)
    pressed = undefined
  })
  listen('pointercancel', () => {
    pressed = undefined
  })
  listen('focusin', (_, target) => {
    if (target.matches(':focus-visible')) show(findMarkedTerm(target), 'focus')
  })
  listen('keydown', (event) => {
    // Escape closes only the note, and not the walkthrough around it.
    if (open && open.by !== 'hover' && event.key === 'Escape') event.preventDefault()
    show()
  })
  listen('scroll', (_, target) => {
    if (open && target.contains(open.element))
      show(open.by === 'focus' ? findMarkedTerm(open.element) : undefined, 'focus')
  })
  for (const type of ['resize', 'hashchange'] as const) listen(type, () => show())
  return () => {
    show()
    listening.abort()
  }
}
