import { renderToStaticMarkup } from 'react-dom/server'
import { expect, test } from 'vitest'
import { Emphasis } from '../../../src/app/ui/Emphasis.tsx'

test.each([
  ['It waited 1.5 s for 1,200 calls.', ['1.5 s', '1,200 calls']],
  ['After 2 min 5 s, **3** pods are left.', ['2 min 5 s', '3 pods']],
  ['Only 5 succeeded, and 2 have stopped.', []],
])('“%s” keeps each number with its unit, and its spaces plain', (text, quantities) => {
  const html = renderToStaticMarkup(<Emphasis text={text} />)
  expect(html.match(/(?<=class="unbroken">)[^<]+/g) ?? []).toEqual(quantities)
  expect(html.replace(/<[^>]+>/g, '')).toBe(text.replaceAll('**', ''))
})
