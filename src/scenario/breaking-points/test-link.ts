// The extra options in a test run's link, which let its recipient repeat the search with the sender's own settings.
import type { AnyLab } from '../../contract/lab.ts'
import type { ParamValues } from '../../contract/param.ts'
import { differingFrom } from '../setting-changes.ts'
import { toExactParamValue } from '../valid-values.ts'
import { parseRecord, serializeRecord } from '../value-text.ts'
import type { FailingValue } from './result.ts'

/** Returns the link options for a test run of the breaking point `key`. `own` has the settings that were searched. */
export const toTestOptions = (key: string, tested: FailingValue, own: ParamValues, assumed: readonly string[]) => ({
  test: key,
  shows: tested.other && key,
  own: serializeRecord(differingFrom(own, tested.scenario.params)),
  assumed: assumed.join(),
})

/** Reads the link option `own`, the sender's settings that a test run overrides. Invalid entries are ignored. */
export const parseOwnSettings = (lab: AnyLab, text: string): ParamValues =>
  Object.fromEntries(
    Object.entries(parseRecord(text)).flatMap(([name, written]) => {
      const param = Object.hasOwn(lab.params, name) ? lab.params[name] : undefined
      const value = param && toExactParamValue(param, written)
      return value === undefined ? [] : [[name, value]]
    }),
  )
