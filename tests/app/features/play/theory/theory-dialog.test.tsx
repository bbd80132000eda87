// @vitest-environment happy-dom
import { renderToStaticMarkup } from 'react-dom/server'
import { expect, test } from 'vitest'
import { TheoryTable } from '../../../../../src/app/features/play/theory/TheoryDialog.tsx'
import { measureTheoryRow } from '../../../../../src/experiment/theory-check.ts'
import { theory as theories } from '../../../../../src/labs/split-brain/theory/index.ts'

test('the table labels differing and calibrated rows and gives the reason', () => {
  const theory = theories.find(({ key }) => key === 'short-timeouts')!
  const points = theory.rows.map((row) => measureTheoryRow(theory, row, 1))
  document.body.innerHTML = renderToStaticMarkup(<TheoryTable theory={theory} points={points} />)
  expect(Array.from(document.querySelectorAll('td:last-child'), (cell) => cell.textContent)).toEqual([
    expect.stringMatching(/^Differs\. .*15 ms/),
    expect.stringMatching(/^Calibrated\. .*13 ms/),
    'Agrees',
  ])
})
