import { splitList } from '../words.ts'
import { clusters } from './clusters.ts'
import { descriptions } from './descriptions.ts'
import { libraries } from './libraries.ts'
import { platforms } from './platforms.ts'
import { proxies } from './proxies.ts'
import type { System } from './topic.ts'

export const systems: readonly System[] = [...platforms, ...proxies, ...libraries, ...clusters]

/** Returns the descriptions, log messages and alert names of a lab or symptom page. */
export const phrasesFor = (topic: string): readonly string[] =>
  [descriptions, ...systems.flatMap(({ messages, alerts }) => [messages, alerts])].flatMap((phrases) =>
    splitList(phrases?.[topic]),
  )

/** Returns the names of the products that have messages or alerts about a topic. */
export const productsFor = (topic: string): readonly string[] =>
  systems
    .filter(({ messages, alerts }) => messages?.[topic] ?? alerts?.[topic])
    .flatMap(({ names }) => splitList(names))

/** Returns the configuration keys that a parameter models. */
export const keysFor = (lab: string, param: string): readonly string[] =>
  systems.flatMap(({ keys }) => splitList(keys?.[`${lab}/${param}`]))
