/** The id of the system builder's lab. */
export const SYSTEM = 'system'

/** Key of the view that holds the YAML editor. */
export const YAML_VIEW = 'yaml'
