const arrays: Readonly<Record<string, new (buffer: ArrayBuffer) => object>> = {
  Float64Array,
  Float32Array,
  Int32Array,
  Uint32Array,
  Uint16Array,
  Uint8Array,
}

/** Serialises plain data, tagging typed arrays and non-JSON numbers with `#`. Throws on anything else. */
export const toJson = (value: unknown): string => JSON.stringify(value, encode)

function encode(this: unknown, key: string, value: unknown): unknown {
  if (typeof value === 'function' || typeof value === 'symbol') throw new Error(`${key} is not plain data`)
  if (value === undefined && Array.isArray(this)) return { '#': 'undefined' }
  if (typeof value === 'number')
    return Number.isFinite(value) && !Object.is(value, -0) ? value : { '#': String(value), minus: Object.is(value, -0) }
  if (typeof value !== 'object' || value === null || Array.isArray(value)) return value
  if (ArrayBuffer.isView(value))
    return {
      '#': value.constructor.name,
      bytes: Buffer.from(value.buffer, value.byteOffset, value.byteLength).toString('base64'),
    }
  if (Object.getPrototypeOf(value) !== Object.prototype) throw new Error(`${key} is not plain data`)
  return value
}

/** Parses the output of `toJson`. */
export const fromJson = (text: string): unknown => decode(JSON.parse(text))

function decode(value: unknown): unknown {
  if (typeof value !== 'object' || value === null) return value
  if (Array.isArray(value)) return value.map(decode)
  if (!('#' in value)) return Object.fromEntries(Object.entries(value).map(([key, part]) => [key, decode(part)]))
  const { '#': kind, bytes, minus } = value as { '#': string; minus?: boolean; bytes?: string }
  if (kind === 'undefined') return undefined
  if (bytes !== undefined) return new arrays[kind]!(new Uint8Array(Buffer.from(bytes, 'base64')).buffer)
  return minus ? -0 : Number(kind)
}
