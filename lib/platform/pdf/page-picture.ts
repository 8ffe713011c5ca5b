import { constants, deflateRawSync } from "node:zlib"

// A page is kept as the rows of a PNG with a fixed palette, compressed in strips that do not refer to each other. A reader's
// watermark then costs the compression of a few narrow bands, not of the whole page (watermark.ts).

/** Strips with an odd index are the bands that take a watermark. */
export type PagePicture = { readonly width: number; readonly height: number; readonly strips: readonly Uint8Array[] }

export const BAND_ROWS = 32
/** Where the bands begin, as parts of the height. */
const BANDS_AT = [0.22, 0.5, 0.78]

/** The palette: this many greys from black to white, then six levels each of red, green and blue. */
export const GREYS = 16
const cubeLevel = (index: number): number => (Math.floor(index) % 6) * 51
export const PALETTE: readonly (readonly [number, number, number])[] = [
  ...Array.from({ length: GREYS }, (_, at) => [at * 17, at * 17, at * 17] as const),
  ...Array.from({ length: 216 }, (_, at) => [cubeLevel(at / 36), cubeLevel(at / 6), cubeLevel(at)] as const),
]

/** Ordered dithering keeps the photographs of a paper from showing steps. */
const DITHER = [0, 8, 2, 10, 12, 4, 14, 6, 3, 11, 1, 9, 15, 7, 13, 5].map((step) => (step + 0.5) / 16)
/** Channels that differ by less make a grey. */
const NEUTRAL = 14

/** Compresses rows so that any other strip may follow. */
export const packedStrip = (rows: Uint8Array, strategy: number = constants.Z_DEFAULT_STRATEGY): Buffer =>
  deflateRawSync(rows, { finishFlush: constants.Z_SYNC_FLUSH, strategy })

/** `pixels`: blue, green, red and an unused byte for each. */
export function pagePicture(pixels: Uint8Array, width: number, height: number): PagePicture {
  // Each row begins with the number of its filter, which is none.
  const rows = new Uint8Array((width + 1) * height)
  for (let y = 0; y < height; y++)
    for (let x = 0; x < width; x++) {
      const at = (y * width + x) * 4
      const blue = pixels[at] ?? 0
      const green = pixels[at + 1] ?? 0
      const red = pixels[at + 2] ?? 0
      const lift = DITHER[(y & 3) * 4 + (x & 3)] ?? 0
      rows[y * (width + 1) + 1 + x] =
        Math.max(red, green, blue) - Math.min(red, green, blue) < NEUTRAL
          ? Math.round(green / 17)
          : GREYS + 36 * Math.floor(red / 51 + lift) + 6 * Math.floor(green / 51 + lift) + Math.floor(blue / 51 + lift)
    }
  const tops = BANDS_AT.map((part) => Math.round(part * height))
  const cuts = [0, ...tops.flatMap((top) => [top, top + BAND_ROWS])]
  const strips = cuts.map((top, at) =>
    packedStrip(rows.subarray(top * (width + 1), (cuts[at + 1] ?? height) * (width + 1))),
  )
  return { width, height, strips }
}
