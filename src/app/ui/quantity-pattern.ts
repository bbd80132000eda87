export const UNITS =
  'ms|s|min|h|d|MiB|Mbit/s|CPUs?|' +
  '(?:byte|call|evaluation|instance|item|message|node|packet|pod|request|round|thread|token|worker)s?'
/** A number with its unit, or a duration in two units. */
export const QUANTITY = new RegExp(`(\\d(?:[\\d,.]*\\d)? (?:${UNITS})\\b(?: \\d+ (?:s|min|h)\\b)?)`)
