const ISO = /^(\d{4}-\d\d-(\d\d))(?:[T ](\d\d:\d\d)(?::(\d\d(?:[.,]\d+)?))?)?\s*(?:Z|([+-]\d\d)(?::?(\d\d))?)?$/i

/**
 * Parses an ISO 8601 timestamp to Unix seconds, or NaN if invalid. The default zone is UTC. A leap second becomes the
 * first second of the next minute.
 */
export function parseIsoTime(text: string): number {
  const [found, date, day, clock = '00:00', seconds = '0', hours = '+00', minutes = '00'] = ISO.exec(text) ?? []
  if (found === undefined) return NaN
  // biome-ignore lint/style/noRestrictedGlobals: it reads no clock, and every engine parses this one format alike
  const inZone = (zone: string): Date => new Date(`${date}T${clock}${zone}`)
  // Add the seconds separately, because `Date` keeps only milliseconds. Check the day, because V8 turns 30 February
  // into a date in March.
  const second = Number(seconds.replace(',', '.'))
  return inZone('Z').getUTCDate() === Number(day) && second < 61
    ? inZone(`${hours}:${minutes}`).getTime() / 1000 + second
    : NaN
}
