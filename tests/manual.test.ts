import { existsSync, readdirSync, readFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { marked, type Token } from 'marked'
import { describe, expect, test } from 'vitest'

const manual = readdirSync('docs', { recursive: true, encoding: 'utf8' }).filter((path) => path.endsWith('.md'))
const besideCode = ['app', 'design', 'system', 'worker'].map((folder) => join('src', folder, 'README.md'))
const pages = ['README.md', '.github/CONTRIBUTING.md', ...besideCode, ...manual.map((path) => join('docs', path))]

function tokensOf(page: string): readonly Token[] {
  const tokens: Token[] = []
  void marked.walkTokens(marked.lexer(readFileSync(page, 'utf8')), (token) => void tokens.push(token))
  return tokens
}

const tokens = new Map(pages.map((page) => [page, tokensOf(page)]))

/** The anchor that GitHub gives a heading. */
const anchorOf = (heading: string) =>
  heading
    .toLowerCase()
    .replaceAll(/[^\p{L}\p{N} _-]/gu, '')
    .replaceAll(' ', '-')

function resolves(page: string, link: string): boolean {
  const [path, anchor] = link.split('#')
  const target = path ? join(dirname(page), path) : page
  if (!anchor) return existsSync(target)
  return tokens.get(target)?.some((token) => token.type === 'heading' && anchorOf(token.text) === anchor) ?? false
}

describe.each([...tokens])('%s', (page, all) => {
  test('links only to files and headings that exist', () => {
    const links = all.flatMap((token) => (token.type === 'link' || token.type === 'image' ? [token.href] : []))
    expect(links.filter((link) => !/^https?:/.test(link) && !resolves(page, link))).toEqual([])
  })

  test('has no table rows outside a table', () => {
    expect(all.filter(({ type, raw }) => type === 'paragraph' && /^\|/m.test(raw)).map(({ raw }) => raw)).toEqual([])
  })
})
