import { closeSync, fstatSync, openSync, readSync } from "node:fs"
import { constants, gunzipSync } from "node:zlib"

/** A file, a pipe or a device up to `most` bytes. */
export function headOf(file: string, most: number): Buffer {
  const handle = openSync(file, "r")
  try {
    const stats = fstatSync(handle)
    // Memory that is never written to costs nothing.
    const bytes = Buffer.allocUnsafe(stats.isFile() && stats.size > 0 ? Math.min(stats.size, most) : most)
    let filled = 0
    for (let got = 1; got > 0 && filled < bytes.length; filled += got)
      got = readSync(handle, bytes, filled, bytes.length - filled, null)
    return bytes.subarray(0, filled)
  } finally {
    closeSync(handle)
  }
}

/** What the first bytes of a gzip file unpack to, one character a byte. Empty for any other file. */
export function gunzippedStart(bytes: Buffer): string {
  try {
    return gunzipSync(bytes.subarray(0, 4096), { finishFlush: constants.Z_SYNC_FLUSH }).toString("latin1")
  } catch {
    return ""
  }
}
