import { isUtf8 } from "node:buffer"
import { inflateRawSync } from "node:zlib"
import { MAX_UNPACKED_BYTES, unreadable } from "./limits"

const END_OF_DIRECTORY = 0x06054b50
const DIRECTORY_ENTRY = 0x02014b50
const LOCAL_HEADER = 0x04034b50
const ENCRYPTED_FLAG = 1
/** ZIP64 keeps large numbers, and in some programs every number, in places of their own. */
const END_OF_DIRECTORY_64 = 0x06064b50
const LOCATOR_64 = 0x07064b50
const ELSEWHERE = 0xffffffff
const SIZES_64 = 1

type Entry = { method: number; packed: number; unpacked: number; offset: number }
export type Zip = {
  readonly names: ReadonlySet<string>
  /** Bytes of all its files, unpacked. */
  readonly size: number
  bytes(name: string): Uint8Array | null
  read(name: string): string | null
}

const broken = (): never => unreadable({ code: "file_broken" })

function findEnd(view: DataView): number {
  const lowest = Math.max(0, view.byteLength - 22 - 0xffff)
  for (let at = view.byteLength - 22; at >= lowest; at--) if (view.getUint32(at, true) === END_OF_DIRECTORY) return at
  return broken()
}

/** A number of eight bytes, as far as it lies inside a file of a size that is read. */
function longAt(view: DataView, at: number): number {
  if (at < 0 || at + 8 > view.byteLength) return broken()
  return Number(view.getBigUint64(at, true))
}

/** Where the directory begins, and how many entries it has. */
function startOfDirectory(view: DataView): { at: number; count: number } {
  const end = findEnd(view)
  const count = view.getUint16(end + 10, true)
  const at = view.getUint32(end + 16, true)
  if (end < 20 || view.getUint32(end - 20, true) !== LOCATOR_64) return { at, count }
  const long = longAt(view, end - 12)
  if (long + 56 > view.byteLength || view.getUint32(long, true) !== END_OF_DIRECTORY_64) return broken()
  return { at: longAt(view, long + 48), count: longAt(view, long + 32) }
}

/** Fills in the numbers of an entry that stand in its extra field. */
function withLongNumbers(entry: Entry, view: DataView, from: number, to: number): Entry {
  const whole = { ...entry }
  for (let at = from; at + 4 <= to; at += 4 + view.getUint16(at + 2, true)) {
    if (view.getUint16(at, true) !== SIZES_64) continue
    let next = at + 4
    for (const key of ["unpacked", "packed", "offset"] as const) {
      if (entry[key] !== ELSEWHERE) continue
      whole[key] = longAt(view, next)
      next += 8
    }
  }
  return whole
}

function directoryOf(bytes: Uint8Array, view: DataView, most: number): Map<string, Entry> {
  const directory = startOfDirectory(view)
  const entries = new Map<string, Entry>()
  let { at } = directory
  let total = 0
  for (let index = 0; index < directory.count; index++) {
    if (at + 46 > view.byteLength || view.getUint32(at, true) !== DIRECTORY_ENTRY) broken()
    if (view.getUint16(at + 8, true) & ENCRYPTED_FLAG) unreadable({ code: "file_encrypted" })
    const nameLength = view.getUint16(at + 28, true)
    const extraLength = view.getUint16(at + 30, true)
    const skip = nameLength + extraLength + view.getUint16(at + 32, true)
    const extra = at + 46 + nameLength
    if (extra + extraLength > view.byteLength) broken()
    const written = bytes.subarray(at + 46, at + 46 + nameLength)
    // Chinese Windows packs names in its own encoding.
    const name = new TextDecoder(isUtf8(written) ? "utf-8" : "gb18030").decode(written)
    const entry = withLongNumbers(
      {
        method: view.getUint16(at + 10, true),
        packed: view.getUint32(at + 20, true),
        unpacked: view.getUint32(at + 24, true),
        offset: view.getUint32(at + 42, true),
      },
      view,
      extra,
      extra + extraLength,
    )
    total += entry.unpacked
    if (total > most) unreadable({ code: "file_unpacks_too_big", limitMb: most / 1048576 })
    entries.set(name.replaceAll("\\", "/").replace(/^\/+/, ""), entry)
    at += 46 + skip
  }
  return entries
}

/**
 * Opens a zip in memory. Protects against zip bombs: the declared sizes are summed before anything is inflated, and no
 * entry may inflate beyond its declared size.
 */
export function openZip(bytes: Uint8Array, most = MAX_UNPACKED_BYTES): Zip {
  const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.byteLength)
  if (view.byteLength < 22) broken()
  const entries = directoryOf(bytes, view, most)
  const bytesOf = (name: string): Uint8Array | null => {
    const entry = entries.get(name)
    if (!entry) return null
    const { offset, packed, unpacked, method } = entry
    if (offset + 30 > view.byteLength || view.getUint32(offset, true) !== LOCAL_HEADER) broken()
    const start = offset + 30 + view.getUint16(offset + 26, true) + view.getUint16(offset + 28, true)
    if (start + packed > view.byteLength) broken()
    const data = bytes.subarray(start, start + packed)
    if (method !== 0 && method !== 8) broken()
    return method === 0 ? data : inflate(data, unpacked)
  }
  const read = (name: string): string | null => {
    const text = bytesOf(name)
    return text && new TextDecoder().decode(text)
  }
  const size = [...entries.values()].reduce(
    (sum, { method, packed, unpacked }) => sum + (method === 0 ? packed : unpacked),
    0,
  )
  return { names: new Set(entries.keys()), size, bytes: bytesOf, read }
}

function inflate(data: Uint8Array, declared: number): Uint8Array {
  try {
    const inflated = inflateRawSync(data, { maxOutputLength: Math.max(1, declared) })
    return inflated.byteLength === declared ? inflated : broken()
  } catch {
    return broken()
  }
}
