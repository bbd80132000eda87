// Reads ZIP archives as PKWARE's APPNOTE defines them. fflate's reader knows neither code page 437 nor Zip64 sizes
// in a small archive.
import { Inflate } from 'fflate'

export interface ZipEntry {
  readonly name: string
  /** The larger of the packed and the declared unpacked size, in bytes. `read` never returns more. */
  readonly size: number
  /** Throws if the entry is damaged, encrypted, or neither stored nor deflated. */
  read(): Uint8Array
}

const END_RECORD_SIGNATURE = 0x06054b50
const ZIP64_LOCATOR = 0x07064b50
const DIRECTORY_ENTRY = 0x02014b50
/** A size or offset with this value is in the Zip64 extra field instead. */
const IN_ZIP64 = 0xffffffff
const extraFields = { zip64: 0x0001, unicodePath: 0x7075 }
const methods = { stored: 0, deflated: 8 }
/** DEFLATE expands at most about a thousandfold, so this many packed bytes give at most 17 MB. */
const PACKED_CHUNK_BYTES = 16_384

/** The characters from 0x80 upward. */
const CODE_PAGE_437 =
  'ÇüéâäàåçêëèïîìÄÅÉæÆôöòûùÿÖÜ¢£¥₧ƒáíóúñÑªº¿⌐¬½¼¡«»░▒▓│┤╡╢╖╕╣║╗╝╜╛┐' +
  '└┴┬├─┼╞╟╚╔╩╦╠═╬╧╨╤╥╙╘╒╓╫╪┘┌█▄▌▐▀αßΓπΣσµτΦΘΩδ∞φε∩≡±≥≤⌠⌡÷≈°∙·√ⁿ²■\u00A0'

/** A view whose methods throw on a read beyond the end of `bytes`. */
const toDataView = (bytes: Uint8Array): DataView => new DataView(bytes.buffer, bytes.byteOffset, bytes.byteLength)
const readUInt16 = (bytes: Uint8Array, at: number): number => toDataView(bytes).getUint16(at, true)
const readUInt32 = (bytes: Uint8Array, at: number): number => toDataView(bytes).getUint32(at, true)
const readUInt64 = (bytes: Uint8Array, at: number): number => Number(toDataView(bytes).getBigUint64(at, true))

/** macOS writes UTF-8 without setting the flag for it, so the bytes decide. */
function decodeName(bytes: Uint8Array): string {
  try {
    return new TextDecoder('utf-8', { fatal: true }).decode(bytes)
  } catch {
    return Array.from(bytes, (byte) => CODE_PAGE_437[byte - 0x80] ?? String.fromCharCode(byte)).join('')
  }
}

function findExtraField(extra: Uint8Array, id: number): Uint8Array | undefined {
  for (let at = 0; at + 4 <= extra.length; at += 4 + readUInt16(extra, at + 2))
    if (readUInt16(extra, at) === id) return extra.subarray(at + 4, at + 4 + readUInt16(extra, at + 2))
  return undefined
}

function findDirectory(archive: Uint8Array): { readonly start: number; readonly count: number } {
  const view = toDataView(archive)
  let end = archive.length - 4
  while (end >= 0 && view.getUint32(end, true) !== END_RECORD_SIGNATURE) end -= 1
  if (end < 0) throw new Error('The archive has no directory.')
  const isZip64 = end >= 20 && readUInt32(archive, end - 20) === ZIP64_LOCATOR
  if (!isZip64) return { start: readUInt32(archive, end + 16), count: readUInt16(archive, end + 10) }
  const zip64End = readUInt64(archive, end - 12)
  return { start: readUInt64(archive, zip64End + 48), count: readUInt64(archive, zip64End + 32) }
}

/** Throws as soon as the data exceeds `size` bytes, so an entry cannot take more time or memory than it declares. */
function inflate(packed: Uint8Array, size: number): Uint8Array {
  const output = new Uint8Array(size)
  let length = 0
  const stream = new Inflate((chunk) => {
    if (length + chunk.length > size) throw new Error('The entry is larger than it declares.')
    output.set(chunk, length)
    length += chunk.length
  })
  for (let at = 0; at < packed.length; at += PACKED_CHUNK_BYTES)
    stream.push(packed.subarray(at, at + PACKED_CHUNK_BYTES), at + PACKED_CHUNK_BYTES >= packed.length)
  if (length === 0) throw new Error('The entry has no data.')
  return output.subarray(0, length)
}

/** Reads the directory entry at the start of `header`. */
function readEntry(archive: Uint8Array, header: Uint8Array): ZipEntry {
  if (readUInt32(header, 0) !== DIRECTORY_ENTRY) throw new Error('The directory is damaged.')
  const nameEnd = 46 + readUInt16(header, 28)
  const extra = header.subarray(nameEnd, nameEnd + readUInt16(header, 30))
  const zip64 = findExtraField(extra, extraFields.zip64) ?? new Uint8Array()
  const [size = 0, packedSize = 0, offset = 0] = [24, 20, 42]
    .map((at) => readUInt32(header, at))
    .map((value, index, all) =>
      value === IN_ZIP64
        ? readUInt64(zip64, 8 * all.slice(0, index).filter((each) => each === IN_ZIP64).length)
        : value,
    )
  function read(): Uint8Array {
    const isEncrypted = (readUInt16(header, 8) & 1) === 1
    const method = readUInt16(header, 10)
    if (isEncrypted || !Object.values(methods).includes(method)) throw new Error('The entry cannot be unpacked.')
    const start = offset + 30 + readUInt16(archive, offset + 26) + readUInt16(archive, offset + 28)
    const packed = archive.subarray(start, start + packedSize)
    return method === methods.stored || size === 0 ? packed.subarray(0, size) : inflate(packed, size)
  }
  // The Unicode path follows a version and a checksum.
  const name = findExtraField(extra, extraFields.unicodePath)?.subarray(5) ?? header.subarray(46, nameEnd)
  return { name: decodeName(name).replaceAll('\\', '/'), size: Math.max(size, packedSize), read }
}

/** Lists an archive's entries without unpacking them. Throws if its directory is damaged. */
export function* listZipEntries(archive: Uint8Array): Generator<ZipEntry> {
  const { start, count } = findDirectory(archive)
  let header = archive.subarray(start)
  for (let index = 0; index < count; index += 1) {
    yield readEntry(archive, header)
    header = header.subarray(46 + readUInt16(header, 28) + readUInt16(header, 30) + readUInt16(header, 32))
  }
}
