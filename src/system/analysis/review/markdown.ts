import { searchBreadthFirst } from '../../../base/graph.ts'
import { codeBlock, escapeText, escapeUrl } from '../../../base/markdown.ts'
import type { Outline, Question } from '../../../contract/system/weakness.ts'
import { escapeLabel } from '../../../machine/mermaid-text.ts'
import type { Block } from './document.ts'

/** A larger graph is unreadable at the width of a pull request. */
const MAX_NODES = 30
const WORD_JOINER = '&#8288;'

const shapes = {
  clients: ['([', '])'],
  service: ['[', ']'],
  database: ['[(', ')]'],
  cache: ['[(', ')]'],
  queue: ['[[', ']]'],
}

const oneLine = (text: string): string => text.replace(/[\s\p{Cc}]+/gu, ' ')

/** Also keeps a code host from finding table cells, formulas, mentions, issue numbers, emoji and addresses in names. */
const literal = (text: string): string =>
  escapeText(oneLine(text))
    .replace(/[|$#]|^[-+>]/g, '\\$&')
    .replace(/[@#:](?=[\w/])|www(?=\.)/gi, `$&${WORD_JOINER}`)

function writeGraph({ links, nodes }: Outline): string {
  const nearest = searchBreadthFirst([0], (node) => links.flatMap(({ from, to }) => (from === node ? to : [])))
  const shown = [...new Set([...nearest, ...nodes.keys()])].slice(0, MAX_NODES)
  const drawn = links.filter(({ from, to }) => shown.includes(from) && shown.includes(to))
  const lines = shown.flatMap((index) => {
    const { kind, replicas = 1, title } = nodes[index]!
    const node = `n${index}${shapes[kind].join(`"${escapeLabel(oneLine(title))}${replicas > 1 ? ` ×${replicas}` : ''}"`)}`
    const arrows = [false, true].flatMap((isAssumed) => {
      const targets = drawn
        .filter((link) => link.from === index && link.isAssumed === isAssumed)
        .map(({ to }) => `n${to}`)
      return targets.length > 0 ? ` ${isAssumed ? '-.->' : '-->'} ${targets.join(' & ')}` : []
    })
    return [`  ${node}${arrows[0] ?? ''}`, ...arrows.slice(1).map((arrow) => `  n${index}${arrow}`)]
  })
  const legend = [
    ...(drawn.some(({ isAssumed }) => isAssumed)
      ? ['A dotted arrow is a guess: the call may be rare, or never made.']
      : []),
    ...(shown.length < nodes.length
      ? [`The graph shows the ${MAX_NODES} of ${nodes.length} nodes nearest to the entry.`]
      : []),
  ]
  return `${codeBlock('mermaid', ['flowchart LR', ...lines].join('\n'))}\n\n${legend.join(' ')}`.trimEnd()
}

/** Only the last list of a review says how to answer. */
function writeQuestions(questions: readonly Question[], isLast: boolean): string {
  const items = questions.map(({ settings, text }) => {
    const keys = settings.map(({ key }) => `\`${key}\``)
    return `- ${literal(text)}${keys.length > 0 ? ` (${keys.join(', ')})` : ''}`
  })
  const [example] = questions.flatMap(({ settings }) => settings)
  if (!example || !isLast) return items.join('\n')
  const none = questions.some(({ kind }) => kind === 'timeout') ? ' A timeout of 0 means none.' : ''
  const how = `Answer on the review’s page, or with \`--set key=value\`, as in \`--set ${example.key}=${example.guess}\`.`
  return `${items.join('\n')}\n\n${how}${none}`
}

/** Writes GitHub Flavored Markdown. Each link carries a whole system, so their addresses come last. */
export function writeMarkdown(blocks: readonly Block[]): string {
  const addresses: string[] = []
  const replay = (link: string | undefined): string => (link ? ` ([replay][run-${addresses.push(link)}])` : '')
  const row = (cells: readonly string[]): string => `| ${cells.join(' | ')} |`
  const lastAnswerable = blocks.findLast(
    (block) => block.kind === 'questions' && block.questions.some(({ settings }) => settings[0]),
  )
  function write(block: Block): string {
    switch (block.kind) {
      case 'heading':
        return `${'#'.repeat(block.level)} ${literal(block.text)}`
      case 'paragraph': {
        const code = block.code ? `\n\n${codeBlock('yaml', block.code.join('\n'))}` : ''
        return `${block.lead ? `**${block.lead}** ` : ''}${literal(block.text)}${code}`
      }
      case 'list':
        return block.items.map((item) => `- ${literal(item)}`).join('\n')
      case 'questions':
        return writeQuestions(block.questions, block === lastAnswerable)
      case 'graph':
        return writeGraph(block.outline)
      case 'table':
        return [
          row(block.columns.map(literal)),
          row(block.columns.map(() => '---')),
          ...block.rows.map(({ cells, label, link }) => row([label + replay(link), ...cells.map(literal)])),
        ].join('\n')
    }
  }
  const body = blocks.map(write).filter(Boolean).join('\n\n')
  const definitions = addresses.map((address, index) => `[run-${index + 1}]: ${escapeUrl(address)}`)
  return `${[body, '', ...definitions].join('\n').trimEnd()}\n`
}
