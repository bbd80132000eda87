import type { FurtherDesignChecks } from '../../../course/model/design-challenge.ts'
import { requirements } from './diagram-requirements.ts'

const basics = (...keys: readonly string[]) => requirements.filter(({ key }) => keys.includes(key))

export const further: FurtherDesignChecks = {
  forgive: basics('stop', 'healthy', 'return'),
  backoff: basics('healthy', 'isolated'),
}
