import { expect, test } from 'vitest'
import { createStyleSelector } from '../../../../../src/app/features/sharing/capture/style-selection.ts'

const MARKUP = '<p class="caption fine">Retry storm</p>'

test.each([
  ['.caption.failing{color:red}', ''],
  ['.dialog .caption{margin:.5rem}p{margin:0}', 'p{margin:0}'],
  ['@media all{.dialog{top:0}.fine{top:1px}}', '@media all{.fine{top:1px}}'],
  ['/* Unlike .dialog; see {above}. */.caption{color:red;& .dialog{top:0}}', '.caption{color:red;}'],
])('an image leaves out the rules of %s that need a missing class', (css, expected) => {
  expect(createStyleSelector(css)(MARKUP)).toBe(expected)
})

test.each([
  '.dialog,.caption{color:red}',
  '.caption:not(.dialog){color:red}',
  ':is(.dialog,:where(.fine)){color:red}',
  '[href$=".svg"]{color:red}',
  '@keyframes flash{12.5%{opacity:0}}',
])('an image keeps %s, which may apply', (css) => {
  expect(createStyleSelector(css)(MARKUP)).toBe(css)
})

test('an image embeds only the subsets of a font that have its characters', () => {
  const face = (range: string): string =>
    `@font-face { src: url("data:font/woff2;base64,AA"); unicode-range: ${range}; }`
  const [latin, greek, cyrillic] = ['U+20-7E', 'U+20, U+3BB', 'U+20, U+4??'].map(face) as [string, string, string]
  const fonts = latin + greek + cyrillic
  expect(createStyleSelector(fonts)(MARKUP)).toBe(latin)
  expect(createStyleSelector(fonts)('<p>Заказы</p>')).toBe(latin + cyrillic)
  expect(createStyleSelector(`${fonts}p:after{content:"λ"}`)(MARKUP)).toContain(greek)
})
