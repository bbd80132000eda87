// The browser parses an image's styles and fonts again for every frame of a clip. The page's are about twenty times as
// long as the markup, so each image gets only those that it can use.

/** A piece of CSS, and a test of whether a picture can use it. */
interface Piece {
  readonly css: string
  isUsed(picture: Picture): boolean
}

interface Picture {
  readonly classes: ReadonlySet<string>
  readonly codePoints: readonly number[]
}

/** A rule without nested rules. The group makes `split` keep it. */
const INNERMOST_RULE = /(?<=^|[{};])([^{};]+\{[^{}]*\})/
const COMMENT = /\/\*.*?\*\//gs
const BRACKETED = /\([^()]*\)|\[[^[\]]*\]/g

/** Removes attribute selectors and the arguments of pseudo-classes, where a class may be optional or negated. */
function withoutBrackets(selectors: string): string {
  const shorter = selectors.replace(BRACKETED, '')
  return shorter === selectors ? selectors : withoutBrackets(shorter)
}

function toStyleRule(css: string, selectors: string): Piece {
  const required = withoutBrackets(selectors)
    .split(',')
    .map((selector) => selector.match(/(?<=\.)[a-z][\w-]*/gi) ?? [])
  return { css, isUsed: ({ classes }) => required.some((names) => names.every((name) => classes.has(name))) }
}

function toFontFace(css: string): Piece {
  const listed = /unicode-range:([^;}]*)/.exec(css)?.[1] ?? 'U+0-10FFFF'
  const ranges = Array.from(listed.matchAll(/U\+([\da-f?]+)(?:-([\da-f]+))?/gi), ([, first = '', last = first]) => ({
    from: Number.parseInt(first.replaceAll('?', '0'), 16),
    to: Number.parseInt(last.replaceAll('?', 'f'), 16),
  }))
  const covers = (code: number): boolean => ranges.some(({ from, to }) => from <= code && code <= to)
  return { css, isUsed: ({ codePoints }) => codePoints.some(covers) }
}

function toPiece(css: string): Piece {
  const prelude = /^[^{};]+(?=\{[^{}]*\}$)/.exec(css)?.[0].trim()
  if (prelude === '@font-face') return toFontFace(css)
  const isPlainRule = prelude !== undefined && !/[@\\]/.test(prelude)
  return isPlainRule ? toStyleRule(css, prelude) : { css, isUsed: () => true }
}

function readPicture(markup: string): Picture {
  const classes = markup.match(/(?<= class=")[^"]*/g)?.flatMap((names) => names.split(/\s+/))
  // Every subset of a font has the spaces, so they do not tell which subsets are needed.
  const characters = new Set(markup.replace(/\s/g, ''))
  return { classes: new Set(classes), codePoints: Array.from(characters, (character) => character.codePointAt(0)!) }
}

/**
 * Returns a function that selects the CSS for some markup. It leaves out the rules that need a class which the markup
 * lacks, and the fonts that have none of its characters.
 */
export function createStyleSelector(css: string): (markup: string) => string {
  const pieces = css.replace(COMMENT, '').split(INNERMOST_RULE).map(toPiece)
  // A rule can add text of its own with `content`.
  const generated = css.replace(/[ -~]+/g, '')
  return (markup) => {
    const picture = readPicture(markup + generated)
    return pieces.reduce((selected, piece) => (piece.isUsed(picture) ? selected + piece.css : selected), '')
  }
}
