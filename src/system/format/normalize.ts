import { type Document, isMap, isScalar, isSeq, type Pair, visit, type YAMLMap } from 'yaml'
import { queueSection } from '../mechanisms/queue/format.ts'
import { deletePair, edit, find, itemsOf, keyOf, listCallNodes, mapAt, pairsOf, textOf } from './edit.ts'
import { type Field, formOf, type Section } from './field.ts'
import { callSection, serviceSection, trafficSection } from './fields.ts'
import { operationSection, routeSection } from './operation-fields.ts'
import { poolSection } from './pool-fields.ts'
import { readValue } from './values.ts'
import { toYamlValue } from './write.ts'

/** The keys whose values map names to sections. The order of their entries is significant and is preserved. */
const lists: Readonly<Record<string, Section>> = {
  services: serviceSection,
  queues: queueSection,
  pools: poolSection,
  calls: callSection,
  route: routeSection,
  operations: operationSection,
}

/** Whether a section is written in YAML block style, with one key per line. */
const isBlock = (section: Section): boolean => [serviceSection, queueSection, operationSection].includes(section)

function normalizeList(pair: Pair): void {
  const section = Object.hasOwn(lists, keyOf(pair)) ? lists[keyOf(pair)] : undefined
  if (!section || !isMap(pair.value)) return
  pair.value.flow = section === poolSection
  for (const { value } of pair.value.items) normalizePart(value, section)
}

/** Writes a value in its usual unit, or removes it if it is a default that means "no limit". */
function normalizeValue(map: YAMLMap, pair: Pair, field: Field): void {
  const node = pair.value
  if (!isScalar(node)) return
  const reading = readValue(field, node.value)
  if (!('value' in reading)) return
  const isNoLimit = 'unit' in field && reading.value === field.default && field.valueNames?.[reading.value]
  if (isNoLimit) deletePair(map, keyOf(pair))
  else if (field.kind !== 'rate')
    Object.assign(node, { value: toYamlValue(field, reading.value), type: undefined, minFractionDigits: undefined })
}

/** Normalizes the values, key order and style of one service, call or other section, and of the sections within it. */
function normalizePart(map: unknown, base: Section): void {
  if (!isMap(map)) return
  const { fields, sections = {} } = formOf(base, (key) => textOf(find(map, [key])))
  deletePair(map, 'guessed')
  for (const pair of pairsOf(map)) {
    const key = keyOf(pair)
    if (sections[key]) normalizePart(pair.value, sections[key])
    normalizeList(pair)
    if (fields[key]) normalizeValue(map, pair, fields[key])
  }
  const order = [...Object.keys(fields), ...Object.keys(sections), ...Object.keys(lists)]
  map.items.sort((a, b) => order.indexOf(keyOf(a)) - order.indexOf(keyOf(b)))
  map.flow = !isBlock(base) || map.items.length === 0
}

/** Removes comments, blank lines, anchors and optional quotes. */
function removeFormatting(document: Document): void {
  const noComments = { comment: null, commentBefore: null }
  Object.assign(document, noComments)
  visit(document, {
    Node(_, node) {
      Object.assign(node, noComments, { spaceBefore: false, anchor: undefined })
      if (isScalar(node) && typeof node.value === 'string') Object.assign(node, { type: undefined })
    },
  })
}

/**
 * Rewrites a valid system in one fixed style, so that the text does not show which setting was edited last: keys in the
 * order of the field table, one way to write each value, and no comments or marks of guesses. It runs as before.
 * For example, the service `api: { serviceTime: 0.05s, replicas: 2 } # raised` becomes:
 *
 *     api:
 *       replicas: 2
 *       serviceTime: 50ms
 */
export const normalizeSystem = (text: string): string =>
  edit(text, (document) => {
    removeFormatting(document)
    // Convert every list of calls to a mapping. Edits do the same, so a mix of styles would reveal the edited calls.
    for (const { list, operation, service } of listCallNodes(document))
      mapAt(document, ['services', service, ...(operation === undefined ? [] : ['operations', operation]), list])
    const { contents } = document
    if (isMap(contents)) contents.flow = false
    for (const pair of pairsOf(contents)) normalizeList(pair)
    const traffic = find(contents, ['traffic'])
    if (isSeq(traffic)) traffic.flow = false
    for (const source of itemsOf(traffic)) normalizePart(source, trafficSection)
  })
