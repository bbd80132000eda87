/** Keywords in any of Mermaid's grammars. */
const reserved = new Set(
  [
    'accdescr acctitle activate actor alt and as autonumber box break call class classdef click create critical',
    'deactivate default destroy direction else end flowchart fork graph hide href join choice link links linkstyle',
    'loop note option opt over par participant properties rect root scale state style subgraph title',
  ].flatMap((words) => words.split(' ')),
)

/** Returns a function that converts keys to unique, valid Mermaid ids. */
export function createIdAllocator(): (key: string) => string {
  const used = new Set<string>()
  return (key) => {
    let name = key.replace(/[^A-Za-z0-9]/g, '_')
    if (/^[^A-Za-z]/.test(name)) name = `n${name}`
    if (reserved.has(name.toLowerCase())) name += '_'
    while (used.has(name.toLowerCase())) name += '_'
    used.add(name.toLowerCase())
    return name
  }
}

/** Lookalikes for characters that are syntax in a Mermaid label. The page displays the original text. */
const lookalikes: Readonly<Record<string, string>> = {
  '"': '”',
  '#': '♯',
  ':': '∶',
  ';': '\u037e',
  '`': '‘',
  '\\': '∖',
  '{': '❴',
  '}': '❵',
  '&': '＆',
}

const replaceSpecialCharacters = (text: string): string =>
  text.replace(/["#:;`\\{}&]/g, (sign) => lookalikes[sign] ?? sign)

/** Mermaid finds `direction LR`, `[[fork]]` and a formula's `$$` anywhere in a line, even between quotes. */
const escapeDirectives = (text: string): string =>
  text
    .replace(/(direction) (?=TB|TD|BT|RL|LR)/gi, '$1·')
    .replace(/\[(?=\[(?:fork|join|choice))/gi, '［')
    .replace(/\$(?=\$)/g, '＄')

/** Splits a label at `<br/>` and at newlines. */
export const labelLines = (label: string): string[] => label.split(/<br\s*\/?>|\n/).map((line) => line.trim())

/** Escapes a label for Mermaid source, keeping its line breaks. */
export const escapeLabel = (label: string): string =>
  labelLines(label)
    .map((line) => replaceSpecialCharacters(line.replace(/\s+/g, ' ').replaceAll('<', '‹').replaceAll('>', '›')))
    .map(escapeDirectives)
    .join('<br/>') || '\u00a0'

/** A space that does not separate a number from its unit. */
const BREAKABLE_SPACE = / (?!(?:ms|s|min|h|%)(?![\w-]))/

/** From this line length on, explicit breaks are ignored to save height. */
const LONG_LINE = 32

function wrapGreedily(line: string, maxLength: number): string[] {
  const lines: string[] = []
  for (const word of line.split(BREAKABLE_SPACE)) {
    const joined = `${lines.at(-1)} ${word}`
    if (lines.length > 0 && joined.length <= maxLength) lines[lines.length - 1] = joined
    else lines.push(word)
  }
  return lines
}

/** Breaks a label into balanced lines of at most `maxLength` characters, without splitting words. */
export function wrapLabel(label: string, maxLength: number): string[] {
  const lines = maxLength >= LONG_LINE ? [labelLines(label).join(' ')] : labelLines(label)
  return lines.flatMap((line) => {
    if (line.length <= maxLength) return [line]
    const count = wrapGreedily(line, maxLength).length
    let length = maxLength
    while (length > 1 && wrapGreedily(line, length - 1).length === count) length -= 1
    return wrapGreedily(line, length)
  })
}

/** The page keeps a note's line breaks at any width. */
export const wrapNote = (note: string, maxLength: number): string[] =>
  note.split('\n').flatMap((line) => wrapLabel(line, maxLength))

/** A placeholder as long and as tall as the largest of several texts, after wrapping. */
export function placeholderFor(texts: readonly string[], maxLength: number, wrap = wrapLabel): string {
  const rows: string[] = []
  for (const text of new Set(texts)) {
    for (const [i, line] of wrap(text, maxLength).entries()) if (line.length >= (rows[i]?.length ?? 0)) rows[i] = line
  }
  return rows.join('\n')
}
