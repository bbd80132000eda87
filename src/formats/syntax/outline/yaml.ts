import type * as Yaml from 'yaml'
import { isFields } from '../fields.ts'
import { fieldOf, scalarText } from '../source.ts'
import { descend, lineEnd, type Outline, type OutlineNode, type Span, spellSpringKey } from './node.ts'
import { type Collection, YamlSource } from './yaml-source.ts'

/** The top-level keys under which Spring Boot reads a dotted key `a.b` as `b` nested in `a`. */
const SPRING_ROOT = /^(?:resilience4j|management|spring)(?:\.|$)/

const nest = (keys: readonly string[], value: unknown): unknown =>
  keys.length === 0 ? [value] : keys.reduceRight((inner, key) => ({ [key]: inner }), value)

/**
 * Returns the label that identifies a list item: an HPA's policies differ by type, and its metrics also by resource.
 */
const labelOf = (item: unknown): string =>
  isFields(item)
    ? [fieldOf(item, 'type'), fieldOf(item, 'resource', 'name')].flatMap((part) => scalarText(part) ?? []).join(' ')
    : String(item)

/**
 * Outlines the YAML or JSON in a span of a text. `outlineEmbedded` gets each literal block, such as a file in a
 * ConfigMap. A document with a syntax error is left out.
 */
export function outlineYaml(
  yaml: typeof Yaml,
  text: string,
  span: Span,
  outlineEmbedded: (span: Span) => Outline,
): Outline {
  const { isAlias, isCollection, isMap, isPair, isScalar } = yaml
  const file = new YamlSource(yaml, text, span)
  const embedded: Outline[] = []
  const fixed: Span[] = []

  function outlineDocument(document: Yaml.Document.Parsed): OutlineNode {
    const aliased = new Set<string>()
    yaml.visit(document, { Alias: (_, alias) => void aliased.add(alias.source) })

    function outlineValue(key: string, node: Yaml.ParsedNode | null, isSpring: boolean, keyAt: number): OutlineNode {
      if (!node) return { key, children: [] }
      const start = file.startOf(node)
      const end = file.endOf(node)
      const value: unknown = node.toJS(document)
      if (key === 'status' || (!isAlias(node) && aliased.has(node.anchor ?? ''))) fixed.push({ start, end })
      if (isCollection(node)) return outlineCollection({ key, children: [], value }, node, isSpring)
      if (isScalar(node) && node.type === 'BLOCK_LITERAL') {
        embedded.push(outlineEmbedded({ start: lineEnd(text, start) + 1, end }))
        return { key, children: [], value }
      }
      if (start >= end) return { key, children: [], add: (keys, added) => file.addBelow(keyAt, nest(keys, added)) }
      const quote = Number(/["']/.test(text.charAt(start)))
      return { key, children: [], value, literal: { start: start + quote, end: end - quote } }
    }

    function outlineCollection(own: OutlineNode, node: Collection, isSpring: boolean): OutlineNode {
      const entry = text.slice(file.startOf(node), file.endOf(node))
      const spell = (keys: readonly string[]): readonly string[] =>
        isSpring || SPRING_ROOT.test(keys[0] ?? '')
          ? keys.with(-1, spellSpringKey(entry, file.source, keys.at(-1)!))
          : keys
      own.add = (keys, value) =>
        isMap(node) === keys.length > 0 ? file.addTo(node, nest(isMap(node) ? spell(keys) : keys, value)) : undefined
      for (const [index, item] of node.items.entries()) {
        const removal = file.removeFrom(node, index)
        if (!isPair(item)) {
          const child = outlineValue('', item, isSpring, file.startOf(item))
          own.children.push({ ...child, key: `[${labelOf(child.value)}]`, removal })
          continue
        }
        const name = String(item.key)
        const isDotted = isSpring || SPRING_ROOT.test(name)
        const parts = isDotted ? name.split('.') : [name]
        const parent = descend(own, parts.slice(0, -1), (keys, value) => {
          const all = spell(keys)
          return file.addTo(node, nest([all.slice(0, parts.length).join('.'), ...all.slice(parts.length)], value))
        })
        const keyAt = file.startOf(item)
        parent.children.push({ ...outlineValue(parts.at(-1)!, item.value, isDotted, keyAt), keyAt, removal })
      }
      return own
    }

    return outlineValue('', document.contents, false, span.start)
  }

  const roots = [...yaml.parseAllDocuments(file.source, { merge: true, logLevel: 'error', uniqueKeys: false })]
    .filter(({ contents, errors }) => errors.length === 0 && isCollection(contents))
    .map(outlineDocument)
  return {
    roots: [...roots, ...embedded.flatMap((each) => each.roots)],
    fixed: [...fixed, ...embedded.flatMap((each) => each.fixed)],
  }
}
