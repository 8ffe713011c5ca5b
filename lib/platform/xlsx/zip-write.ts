import { crc32, deflateRawSync } from "node:zlib"

export type ZipPart = { readonly name: string; readonly text: string | Uint8Array }

const VERSION = 20
/** Debian's unzip reads the names of a zip that was made on DOS in a DOS code page, whatever its flags say. */
const MADE_ON_UNIX = 3
/** A plain file that all may read. */
const FILE_MODE = 0o100644
/** File names are UTF-8. */
const FLAGS = 0x0800
const DEFLATED = 8
/** 1 January 1980, the earliest date in a zip. A fixed date makes equal contents give equal bytes. */
const DAY = 0x21

/** The fields shared by a file's local header and its directory entry. */
function commonHead(crc: number, packed: number, unpacked: number, nameLength: number): Buffer {
  const head = Buffer.alloc(26)
  head.writeUInt16LE(VERSION, 0)
  head.writeUInt16LE(FLAGS, 2)
  head.writeUInt16LE(DEFLATED, 4)
  head.writeUInt16LE(0, 6)
  head.writeUInt16LE(DAY, 8)
  head.writeUInt32LE(crc, 10)
  head.writeUInt32LE(packed, 14)
  head.writeUInt32LE(unpacked, 18)
  head.writeUInt16LE(nameLength, 22)
  return head
}

const signature = (code: number): Buffer => {
  const bytes = Buffer.alloc(4)
  bytes.writeUInt32LE(code)
  return bytes
}

/** Writes texts or bytes as files of a zip, in the given order. The counterpart of `openZip`. */
export function writeZip(parts: readonly ZipPart[]): Buffer {
  const files: Buffer[] = []
  const directory: Buffer[] = []
  let offset = 0
  for (const { name, text } of parts) {
    const bytes = typeof text === "string" ? Buffer.from(text) : text
    const packed = deflateRawSync(bytes, { level: 4 })
    const label = Buffer.from(name)
    const head = commonHead(crc32(bytes), packed.length, bytes.length, label.length)
    const place = Buffer.alloc(14)
    place.writeUInt16LE(FILE_MODE, 8)
    place.writeUInt32LE(offset, 10)
    const file = [signature(0x04034b50), head, label, packed]
    files.push(...file)
    directory.push(signature(0x02014b50), Buffer.from([VERSION, MADE_ON_UNIX]), head, place, label)
    offset += file.reduce((sum, { length }) => sum + length, 0)
  }
  const size = directory.reduce((sum, { length }) => sum + length, 0)
  const end = Buffer.alloc(18)
  end.writeUInt16LE(parts.length, 4)
  end.writeUInt16LE(parts.length, 6)
  end.writeUInt32LE(size, 8)
  end.writeUInt32LE(offset, 12)
  return Buffer.concat([...files, ...directory, signature(0x06054b50), end])
}
