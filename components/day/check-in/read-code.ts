type Reader = (picture: ImageData) => Promise<string | undefined>

async function zxing(): Promise<Reader> {
  const { prepareZXingModule, readBarcodes } = await import("zxing-wasm/reader")
  // Old browsers compile WebAssembly only where any text may be run, which the page's policy forbids.
  await WebAssembly.compile(new Uint8Array([0, 97, 115, 109, 1, 0, 0, 0]))
  await prepareZXingModule({
    overrides: { locateFile: (name: string) => new URL(name, import.meta.url).href },
    fireImmediately: true,
  })
  return async (picture) => (await readBarcodes(picture, { formats: ["QRCode"], maxNumberOfSymbols: 1 }))[0]?.text
}

async function withoutWebAssembly(): Promise<Reader> {
  const { default: jsQR } = await import("jsqr")
  return async ({ data, width, height }) => jsQR(data, width, height)?.data
}

let reader: Reader | undefined
/** Pictures are made smaller, to this longer side (pixels). */
const LONGEST = 1280

/** The text of the QR code in a picture of this size; undefined when there is none. */
export async function readCode(source: CanvasImageSource, width: number, height: number): Promise<string | undefined> {
  reader ??= await zxing().catch(withoutWebAssembly)
  const scale = Math.min(1, LONGEST / Math.max(width, height))
  const canvas = Object.assign(document.createElement("canvas"), {
    width: Math.round(width * scale),
    height: Math.round(height * scale),
  })
  const context = canvas.getContext("2d")
  if (!context || canvas.width === 0) return undefined
  context.drawImage(source, 0, 0, canvas.width, canvas.height)
  return reader(context.getImageData(0, 0, canvas.width, canvas.height))
}

/** The same of a photograph. */
export async function readPhoto(file: Blob): Promise<string | undefined> {
  const image = Object.assign(new Image(), { src: URL.createObjectURL(file) })
  try {
    await image.decode()
    return await readCode(image, image.naturalWidth, image.naturalHeight)
  } catch {
    return undefined
  } finally {
    URL.revokeObjectURL(image.src)
  }
}
