import { writeFileSync } from 'node:fs'
import { Sandbox } from '../sandbox.ts'
import { type Load, startShop } from './shop.ts'

const EXAMPLE = new URL('../../../src/app/features/builder/system/import/example-traces.jsonl', import.meta.url)
const LOAD: Load = { rate: 5, duration: 20_000 }
/** The attributes to keep. The others hold addresses, ports and user names. */
const PUBLIC_KEY =
  /^(?:service\.name|http\.|db\.(?:system|namespace|query)|messaging\.(?:system|destination$|operation|rabbitmq))/

/** Drops the other attributes, and the empty fields that OTLP lets a writer omit. */
function trim(key: string, value: unknown): unknown {
  if (key === 'attributes') return (value as { key: string }[]).filter((attribute) => PUBLIC_KEY.test(attribute.key))
  return value === 0 || (Array.isArray(value) && value.length === 0) ? undefined : value
}

/** Records the file that the import dialog offers as its example. */
export async function recordExample(): Promise<void> {
  const shop = await startShop(new Sandbox())
  const batches = (await shop.record(LOAD)).trimEnd().split('\n')
  writeFileSync(EXAMPLE, batches.map((batch) => `${JSON.stringify(JSON.parse(batch), trim)}\n`).join(''))
}
