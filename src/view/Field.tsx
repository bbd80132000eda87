import { type MouseEvent, memo } from 'react'
import { Picker, type Picking } from './Picker.tsx'
import './field.css'

const SIDE = 12

/** How each sign is drawn: an empty square, a full one, a triangle, a square with a cross, a disc, a small square. */
const shapes = {
  '.': { look: 'open', path: 'm1 1h10v10h-10z' },
  o: { look: 'fine', path: 'm1 1h10v10h-10z' },
  '!': { look: 'caution', path: 'm6 1 5 10h-10z' },
  x: { look: 'failed', path: 'm1 1h10v10h-10z' },
  '*': { look: 'fine', path: 'm0 6a6 6 0 1 0 12 0a6 6 0 1 0-12 0' },
  '#': { look: 'failed', path: 'm2 2h8v8h-8z' },
} as const

const CROSS = 'm4 4 4 4m0-4-4 4'

interface FieldProps {
  /** One letter for each thing: `.` none, `o` as it should be, `!` not yet, `x` wrong, `*` needed, `#` wasted. */
  readonly signs: string
  readonly row: number
  /** Rows for which there is always room. */
  readonly rows?: number
  /** The place of a sign that gets a frame. */
  readonly cursor?: number
}

/** One row, with a path for each kind of sign in it. */
const Row = memo(function Row({ signs, y }: { readonly signs: string; readonly y: number }) {
  const drawn = (sign: string, path: string): string =>
    Array.from(signs, (one, n) => (one === sign ? `M${n * SIDE} ${y}${path}` : '')).join('')
  return (
    <>
      {Object.entries(shapes).map(
        ([sign, { look, path }]) => signs.includes(sign) && <path key={sign} data-look={look} d={drawn(sign, path)} />,
      )}
      {signs.includes('x') && <path data-look="cross" d={drawn('x', CROSS)} />}
    </>
  )
})

/** Many things as small signs in rows. Only the rows in which a sign has changed are drawn anew. */
export const Field = memo(function Field({ cursor = -1, row, rows = 0, signs }: FieldProps) {
  const lines = Array.from({ length: Math.ceil(signs.length / row) }, (_, line) => line)
  return (
    <svg className="field" viewBox={`0 0 ${row * SIDE} ${Math.max(rows, lines.length) * SIDE}`} aria-hidden>
      {lines.map((line) => (
        <Row key={line} signs={signs.slice(line * row, (line + 1) * row)} y={line * SIDE} />
      ))}
      {cursor >= 0 && cursor < signs.length && (
        <rect
          className="picker-cursor"
          x={(cursor % row) * SIDE}
          y={Math.floor(cursor / row) * SIDE}
          width={SIDE}
          height={SIDE}
        />
      )}
    </svg>
  )
})

/** A field whose signs can be chosen. It takes the size that its `.picker` is given. */
export function FieldPicker({ row, rows = 0, signs, ...picking }: FieldProps & Picking) {
  const itemAt = ({ clientX, clientY, currentTarget }: MouseEvent): number => {
    const toField = currentTarget.querySelector('svg')?.getScreenCTM()?.inverse()
    const { x, y } = new DOMPoint(clientX, clientY).matrixTransform(toField)
    return x < 0 || x >= row * SIDE ? -1 : Math.floor(y / SIDE) * row + Math.floor(x / SIDE)
  }
  return (
    <Picker {...picking} count={signs.length} row={row} itemAt={itemAt}>
      <Field signs={signs} row={row} rows={rows} cursor={picking.cursor} />
    </Picker>
  )
}
