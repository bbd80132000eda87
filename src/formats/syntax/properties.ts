import type { Fields } from './fields.ts'

/** Spring Boot's document separator. */
const SEPARATOR = /^[#!]---[ \t]*$/m
const ASSIGNMENT = /^[ \t]*[\w-]+\.[\w.[\]-]+[ \t]*=/m
const UNINDENTED_ASSIGNMENT = /^[\w-]+\.[\w.[\]-]+[ \t]*=/m
const DOTTED_PAIR = /^[\w-]+\.[\w.[\]-]+[ \t]*[: \t][ \t]*[^\s{[&|>#'"]/

/** Whether the text is Java properties. `a.b: 1` is also YAML, so a text that starts that way needs more evidence. */
export function isProperties(text: string, startsLikeYaml: boolean): boolean {
  if ((startsLikeYaml ? UNINDENTED_ASSIGNMENT : ASSIGNMENT).test(text)) return true
  const lines = text
    .replaceAll('\\\n', '')
    .split('\n')
    .filter((line) => /^\s*[^\s#!]/.test(line))
  const isNotYaml = !startsLikeYaml || SEPARATOR.test(text) || text.includes('\\\n')
  return isNotYaml && lines.length > 0 && lines.every((line) => DOTTED_PAIR.test(line))
}

/**
 * Parses properties into one object per document. Keys without a dot are kept only if a placeholder refers to them,
 * because source code with assignments is also parsed here.
 */
export async function readProperties(text: string): Promise<readonly Fields[]> {
  const { parseLines } = await import('dot-properties')
  const referenced = new Set([...text.matchAll(/\$\{([\w-]+)/g)].map(([, name]) => name))
  return text.split(SEPARATOR).map((document) =>
    Object.fromEntries(
      parseLines(document)
        .filter((line) => typeof line !== 'string')
        .filter(([key = '']) => key.includes('.') || referenced.has(key))
        .map(([key, value = '']) => [key, value.trim()]),
    ),
  )
}

/** Spring's own top-level keys. Below any other key, such as one of Helm's values, a whole Spring file can begin. */
export const SPRING_ROOT_KEY = /^(?:spring|management|eureka|feign|logging|server)(?:\.|$)/
