// @vitest-environment happy-dom
import { act } from 'react'
import { createRoot } from 'react-dom/client'
import { expect, test } from 'vitest'
import { surviveTranslation } from '../../../src/app/ui/translation.ts'

Object.assign(globalThis, { IS_REACT_ACT_ENVIRONMENT: true })

const translated = (text: string) => Object.assign(document.createElement('font'), { textContent: text.toUpperCase() })

/** The ways in which a translator exchanges an element's text nodes. */
const translators = {
  'replaces each text': (texts) => {
    for (const text of texts) text.replaceWith(translated(text.data))
  },
  'inserts and then removes': (texts) => {
    for (const text of texts) text.before(translated(text.data))
    for (const text of texts) text.remove()
  },
  'merges a sentence': (texts) => {
    texts[0].before(translated(texts.map(({ data }) => data).join('')))
    for (const text of texts) text.remove()
  },
}

const Caption = ({ calls, isMarked, end }) => (
  <p>
    {isMarked && <b>!</b>}
    failed: {calls}
    {end}
  </p>
)

test.each(Object.entries(translators))(
  'text is updated, preceded and removed after a translator %s',
  async (_, exchange) => {
    const page = document.body.appendChild(document.createElement('main'))
    surviveTranslation(page)
    const root = createRoot(page)
    const showThenTranslate = async (props) => {
      await act(async () => root.render(<Caption {...props} />))
      const shown = page.textContent
      await act(async () => exchange([...page.firstChild.childNodes].filter((node) => node instanceof Text)))
      expect(page.textContent).toBe(shown.toUpperCase())
      return shown.toLowerCase()
    }
    expect(await showThenTranslate({ calls: 1, end: ' call' })).toBe('failed: 1 call')
    expect(await showThenTranslate({ calls: 2, end: ' call' })).toBe('failed: 2 call')
    expect(await showThenTranslate({ calls: 2, end: ' call', isMarked: true })).toBe('!failed: 2 call')
    expect(await showThenTranslate({ calls: 2, isMarked: true })).toBe('!failed: 2')
  },
)
