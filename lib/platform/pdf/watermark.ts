import { constants, crc32, inflateRawSync } from "node:zlib"
import { type Lettering, lettering } from "./lettering"
import { BAND_ROWS, GREYS, PALETTE, type PagePicture, packedStrip } from "./page-picture"

const whole = (value: number): Buffer => Buffer.from([value >>> 24, value >>> 16, value >>> 8, value])

function chunk(type: string, data: Uint8Array): Buffer {
  const body = Buffer.concat([Buffer.from(type), data])
  return Buffer.concat([whole(data.length), body, whole(crc32(body))])
}

/** The two sums of Adler-32 over some bytes, both begun at 0, so that those of strips can be joined. */
type Sums = { readonly low: number; readonly high: number; readonly length: number }
const MODULUS = 65521

function sumsOf(bytes: Uint8Array): Sums {
  let low = 0
  let high = 0
  for (let at = 0; at < bytes.length; at++) {
    low += bytes[at] ?? 0
    high += low
  }
  return { low: low % MODULUS, high: high % MODULUS, length: bytes.length }
}

function adlerOf(parts: readonly Sums[]): number {
  let low = 1
  let high = 0
  for (const part of parts) {
    high = (high + part.high + part.length * low) % MODULUS
    low = (low + part.low) % MODULUS
  }
  return high * 0x10000 + low
}

/** For each colour of the palette, the one that it has under the watermark: darker, or lighter where it is dark already. */
const MARKED = Uint8Array.from(PALETTE, ([red, green, blue], index) => {
  if (index < GREYS) return index < 4 ? index + 2 : index - 3
  const darker = index - (red > 0 ? 36 : 0) - (green > 0 ? 6 : 0) - (blue > 0 ? 1 : 0)
  return darker === index ? 2 : darker
})

/** Pixels between two repetitions of the text, and by which each band begins further right. */
const GAP = 90
const SIGNATURE = Buffer.from([0x89, 0x50, 0x4e, 0x47, 0x0d, 0x0a, 0x1a, 0x0a])

/** A band with the letters repeated across it from `start`. Its sums follow from the few pixels that change. */
function markedBand(band: Buffer, sums: Sums, width: number, letters: readonly Lettering[], start: number) {
  const rows = Buffer.from(band)
  let { low, high } = sums
  for (let left = start; left < width; left += GAP)
    for (const { ink, width: advance } of letters) {
      for (let run = 0; run < ink.length; run += 3) {
        const row = (ink[run] ?? 0) * (width + 1) + 1
        const end = row + Math.min(width, left + (ink[run + 2] ?? 0))
        for (let place = row + Math.max(0, left + (ink[run + 1] ?? 0)); place < end; place++) {
          const colour = MARKED[band[place] ?? 0] ?? 0
          const change = MODULUS + colour - (rows[place] ?? 0)
          rows[place] = colour
          low += change
          high += change * (rows.length - place)
        }
      }
      left += advance
    }
  const changed: Sums = { low: low % MODULUS, high: high % MODULUS, length: rows.length }
  return { bytes: chunk("IDAT", packedStrip(rows, constants.Z_RLE)), sums: changed }
}

/** Prepares a page for its readers. The result makes the PNG for one of them, with `text` in its very pixels. */
export function watermarker({ width, height, strips }: PagePicture): (text: string) => Buffer {
  const head = Buffer.concat([
    SIGNATURE,
    chunk("IHDR", Buffer.concat([whole(width), whole(height), Buffer.from([8, 3, 0, 0, 0])])),
    chunk("PLTE", Buffer.from(PALETTE.flat())),
    chunk("IDAT", Buffer.from([0x78, 0x9c])),
  ])
  const parts = strips.map((strip, at) => {
    const rows = inflateRawSync(strip, { finishFlush: constants.Z_SYNC_FLUSH })
    return { band: at % 2 === 1 ? rows : null, bytes: chunk("IDAT", strip), sums: sumsOf(rows) }
  })
  return (text) => {
    const letters = lettering(text, BAND_ROWS)
    const marked = parts.map((part, at) =>
      part.band ? markedBand(part.band, part.sums, width, letters, (at * GAP) / 3) : part,
    )
    // An empty last block ends the stream.
    const end = Buffer.concat([Buffer.from([3, 0]), whole(adlerOf(marked.map(({ sums }) => sums)))])
    return Buffer.concat([
      head,
      ...marked.map(({ bytes }) => bytes),
      chunk("IDAT", end),
      chunk("IEND", Buffer.alloc(0)),
    ])
  }
}
