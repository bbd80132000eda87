import { applicable } from '../../formats/export.ts'

/** The requests of one operation. In the path, `*` stands for any one segment. */
export interface Endpoint {
  readonly path: string
  readonly method?: string | undefined
}

/** Selects some of the requests to a host. */
export interface Match {
  /** The `app` label of the calling pods. */
  readonly caller?: string | undefined
  readonly endpoint?: Endpoint | undefined
}

/** Returns a regular expression for a path with wildcards, and undefined for an exact path. */
const patternOf = ({ path }: Endpoint): string | undefined =>
  path.includes('*') ? path.replaceAll('.', '[.]').replaceAll('*', '[^/]+') : undefined

/** Formats one `HTTPMatchRequest`, whose conditions must all hold. */
export function formatIstioMatch({ caller, endpoint }: Match): string {
  const pattern = endpoint && patternOf(endpoint)
  const conditions = applicable(
    caller && `sourceLabels: { app: ${caller} }`,
    endpoint && `uri: { ${pattern ? `regex: "${pattern}"` : `exact: "${endpoint.path}"`} }`,
    endpoint?.method && `method: { exact: ${endpoint.method} }`,
  )
  return `{ ${conditions.join(', ')} }`
}

export function formatEnvoyMatch(endpoint: Endpoint): string {
  const pattern = patternOf(endpoint)
  const conditions = applicable(
    pattern ? `safe_regex: { regex: "${pattern}" }` : `path: "${endpoint.path}"`,
    endpoint.method && `headers: [{ name: ":method", string_match: { exact: ${endpoint.method} } }]`,
  )
  return `{ ${conditions.join(', ')} }`
}

/** A location cannot select a method. */
export function formatNginxLocation(endpoint: Endpoint): string {
  const pattern = patternOf(endpoint)
  return pattern ? `~ ^${pattern}$` : `= ${endpoint.path}`
}
