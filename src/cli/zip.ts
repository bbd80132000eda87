// Reads ZIP archives as PKWARE's APPNOTE defines them. fflate knows neither code page 437 nor Zip64 sizes in a small archive.
import { isUtf8 } from 'node:buffer'
import { inflateRawSync } from 'node:zlib'

export interface ZipEntry {
  readonly name: string
  /** The larger of the packed and the declared unpacked size, in bytes. `read` never returns more. */
  readonly size: number
  /** Throws if the entry is damaged, encrypted, or neither stored nor deflated. */
  read(): Uint8Array
}

const END = Buffer.from('PK\u0005\u0006')
const ZIP64_LOCATOR = 0x07064b50
const DIRECTORY_ENTRY = 0x02014b50
/** A size or offset with this value is in the Zip64 extra field instead. */
const IN_ZIP64 = 0xffffffff
const extraFields = { zip64: 0x0001, unicodePath: 0x7075 }
const methods = { stored: 0, deflated: 8 }

/** The characters from 0x80 upward. */
const CODE_PAGE_437 =
  'ÇüéâäàåçêëèïîìÄÅÉæÆôöòûùÿÖÜ¢£¥₧ƒáíóúñÑªº¿⌐¬½¼¡«»░▒▓│┤╡╢╖╕╣║╗╝╜╛┐' +
  '└┴┬├─┼╞╟╚╔╩╦╠═╬╧╨╤╥╙╘╒╓╫╪┘┌█▄▌▐▀αßΓπΣσµτΦΘΩδ∞φε∩≡±≥≤⌠⌡÷≈°∙·√ⁿ²■\u00A0'

/** macOS writes UTF-8 without setting the flag for it, so the bytes decide. */
const decodeName = (bytes: Buffer): string =>
  isUtf8(bytes)
    ? bytes.toString()
    : Array.from(bytes, (byte) => CODE_PAGE_437[byte - 0x80] ?? String.fromCharCode(byte)).join('')

function findExtraField(extra: Buffer, id: number): Buffer | undefined {
  for (let at = 0; at + 4 <= extra.length; at += 4 + extra.readUInt16LE(at + 2))
    if (extra.readUInt16LE(at) === id) return extra.subarray(at + 4, at + 4 + extra.readUInt16LE(at + 2))
  return undefined
}

const readUInt64 = (bytes: Buffer, at: number): number => Number(bytes.readBigUInt64LE(at))

function findDirectory(archive: Buffer): { readonly start: number; readonly count: number } {
  const end = archive.lastIndexOf(END)
  if (end < 0) throw new Error('The archive has no directory.')
  const isZip64 = end >= 20 && archive.readUInt32LE(end - 20) === ZIP64_LOCATOR
  if (!isZip64) return { start: archive.readUInt32LE(end + 16), count: archive.readUInt16LE(end + 10) }
  const zip64End = readUInt64(archive, end - 12)
  return { start: readUInt64(archive, zip64End + 48), count: readUInt64(archive, zip64End + 32) }
}

/** Reads the directory entry at the start of `header`. */
function readEntry(archive: Buffer, header: Buffer): ZipEntry {
  if (header.readUInt32LE(0) !== DIRECTORY_ENTRY) throw new Error('The directory is damaged.')
  const nameEnd = 46 + header.readUInt16LE(28)
  const extra = header.subarray(nameEnd, nameEnd + header.readUInt16LE(30))
  const zip64 = findExtraField(extra, extraFields.zip64) ?? Buffer.alloc(0)
  const [size = 0, packedSize = 0, offset = 0] = [24, 20, 42]
    .map((at) => header.readUInt32LE(at))
    .map((value, index, all) =>
      value === IN_ZIP64
        ? readUInt64(zip64, 8 * all.slice(0, index).filter((each) => each === IN_ZIP64).length)
        : value,
    )
  function read(): Uint8Array {
    const isEncrypted = (header.readUInt16LE(8) & 1) === 1
    const method = header.readUInt16LE(10)
    if (isEncrypted || !Object.values(methods).includes(method)) throw new Error('The entry cannot be unpacked.')
    const start = offset + 30 + archive.readUInt16LE(offset + 26) + archive.readUInt16LE(offset + 28)
    const packed = archive.subarray(start, start + packedSize)
    return method === methods.stored || size === 0
      ? packed.subarray(0, size)
      : inflateRawSync(packed, { maxOutputLength: size })
  }
  // The Unicode path follows a version and a checksum.
  const name = findExtraField(extra, extraFields.unicodePath)?.subarray(5) ?? header.subarray(46, nameEnd)
  return { name: decodeName(name).replaceAll('\\', '/'), size: Math.max(size, packedSize), read }
}

/** Lists an archive's entries without unpacking them. Throws if its directory is damaged. */
export function* listZipEntries(archive: Buffer): Generator<ZipEntry> {
  const { start, count } = findDirectory(archive)
  let header = archive.subarray(start)
  for (let index = 0; index < count; index += 1) {
    yield readEntry(archive, header)
    header = header.subarray(46 + header.readUInt16LE(28) + header.readUInt16LE(30) + header.readUInt16LE(32))
  }
}
