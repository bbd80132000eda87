const SERVICES = /^\uFEFF?(?:services|\{?\s{0,4}"services"):/m
/** A system file has `services` too, and these keys beside it. */
const SYSTEM_KEY = /^(?:traffic|queues|faults|title):|"traffic":/m
const SERVICE_KEYS = 'depends_on|container_name|dockerfile|context|environment|env_file|extends|ports'
/** In a system file, `image` or `build` can only be the name of a service, whose value is a mapping. */
const COMPOSE_KEY = new RegExp(String.raw`[\s{,"](?:(?:image|build)"?: +["']?[\w.$/]|(?:${SERVICE_KEYS})"?:)`)

/** A file may consist of includes alone. */
const INCLUDES = /^include:\s+(?:#.*\n\s*){0,20}[-[] ?(?:path:|\S+\.ya?ml)/m

/** Whether a text is a Docker Compose file. */
export const isComposeFile = (text: string): boolean =>
  ((SERVICES.test(text) && COMPOSE_KEY.test(text)) || INCLUDES.test(text)) && !SYSTEM_KEY.test(text)
