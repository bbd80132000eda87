import type { Span } from './span.ts'

// Names end up in the YAML and in links, so they must not contain the data of a request.

const MAX_LENGTH = 60
/** The placeholder that replaces an identifier in a name, as in `GET /items/{id}`. */
export const ID_PLACEHOLDER = '{id}'
const SQL = /^(?:[\w.-]+:)?\s*(select|insert|update|delete|merge|with|call|exec|begin|commit|rollback)(?:[\s;]|$)/i
const UUID = /[\da-f]{8}(?:-[\da-f]{4}){3}-[\da-f]{12}/gi
/** A version such as `v1` or `v2beta1`, or a word with one digit such as `oauth2`. */
const WORD_WITH_DIGIT = /^(?:v\d{1,2}(?:[a-z]+\d?)?|[a-z]+\d[a-z]*)$/i

const hasId = (part: string): boolean =>
  /[@%='"]/.test(part) || part.split(/[._-]/).some((word) => /\d/.test(word) && !WORD_WITH_DIGIT.test(word))

/** Replaces ids and addresses in a name, and drops its query string or SQL text. */
function removeIds(name: string): string {
  const start = name.slice(0, 4 * MAX_LENGTH)
  const verb = SQL.exec(start)?.[1]
  if (verb && !start.includes(' /')) return verb.toUpperCase()
  return start
    .replace(/[?#;].*/s, '')
    .replace(/\bhttps?:\/\/[^/\s]*/, '')
    .replace(UUID, ID_PLACEHOLDER)
    .replace(/[^/\s:,()]+/g, (part) => (hasId(part) ? ID_PLACEHOLDER : part))
    .replace(/[\s\p{Cc}]+/gu, ' ')
    .trim()
    .slice(0, MAX_LENGTH)
}

/** Returns a function that names the operation of a span. It remembers its results, because most names repeat. */
export function createOperationNamer(): (span: Span) => string {
  const known = new Map<string, string>()
  return ({ attributes: { method, route }, name }) => {
    const text = route ? `${method ?? ''} ${route}` : name
    const operation = known.get(text) ?? (removeIds(text) || 'request')
    known.set(text, operation)
    return operation
  }
}

/** Names an operation of an uninstrumented service. It uses only the command or method, as the rest may be a query. */
export function nameRequest({ attributes: { dbOperation, dbStatement = '', method, rpcService }, name }: Span): string {
  const command =
    dbOperation ||
    method ||
    SQL.exec(name)?.[1] ||
    SQL.exec(dbStatement)?.[1] ||
    (rpcService ? name : name.split('/')[0]!)
  return /^[a-z][\w./-]{0,59}/i.exec(command)?.[0].replace(/[./-]?\w*\d\d.*/, '') || 'request'
}

/** Returns a host name without its port and cluster domain, or nothing for an IP address or the local host. */
function nameHost(address: string): string {
  const host = address.replace(/:\d+$/, '')
  return /^(?:localhost|[\d.]*)$|[:/[]/.test(host) ? '' : host.replace(/\.[^.]+\.svc(?:\.cluster\.local)?\.?$/, '')
}

const authorityOf = (url = ''): string => /^\w+:\/\/(?:[^/?#]*@)?([^/?#]*)/.exec(url)?.[1] ?? ''

/** Returns the service or host name that a client span has for its peer, or an empty text. */
export const namePeerHost = ({ attributes: { host, peer, url } }: Span): string =>
  (peer && nameHost(peer)) || (host && nameHost(host)) || (url ? nameHost(authorityOf(url)) : '')

/** Returns the address and port of a client span's peer, or an empty text. It must not become part of a name. */
export function addressOf({ attributes: { host, ip, peer, port, url } }: Span): string {
  const address = ip || host || authorityOf(url) || (peer && !nameHost(peer) ? peer : '')
  return (port && !address.endsWith(`:${port}`) ? `${address}:${port}` : address).replace(
    /^(?:localhost|::1)\b/,
    '127.0.0.1',
  )
}

/** Names the service that a client span calls. Returns an empty text if its attributes do not tell. */
export function namePeer(span: Span): string {
  const { dbName, dbSystem, port, rpcService, url } = span.attributes
  const named = namePeerHost(span)
  if (named) return named
  if (dbSystem || dbName)
    return [dbSystem, dbName && !hasId(dbName) && !/[/\\]/.test(dbName) && dbName].filter(Boolean).join('-')
  const number = port || /:(\d+)$/.exec(authorityOf(url))?.[1]
  return rpcService || (number ? `port-${number}` : '')
}

/** Names the queue or topic of a producer or consumer span. RabbitMQ's default exchange routes by the queue's name. */
export function nameDestination({ attributes: { destination = '', routingKey = '' } }: Span): string {
  const name = /^(?:|<default>|amq\.default)$/.test(destination) ? routingKey : destination
  return name
    .slice(0, 2 * MAX_LENGTH)
    .replace(UUID, ID_PLACEHOLDER)
    .replace(/\d{4,}|[^\s.:/]*@.*|(?<=^amq\.gen-).*/g, ID_PLACEHOLDER)
}
