import type { Bitmap } from "../picture"
import { type Engine, type PdfFault, withPdf } from "./engine"
import { type PagePicture, pagePicture } from "./page-picture"

function textOf(engine: Engine, page: number): string {
  const text = engine.FPDFText_LoadPage(page)
  const count = Math.max(0, engine.FPDFText_CountChars(text))
  const address = engine.allocate(2 * count + 2)
  const written = Math.max(1, engine.FPDFText_GetText(text, 0, count, address))
  const found = engine.heap().toString("utf16le", address, address + 2 * (written - 1))
  engine.pdfium.wasmExports.free(address)
  engine.FPDFText_ClosePage(text)
  return found
}

/** The number of pages, and the text of each unless there are more than `mostPages`. */
export const pdfTexts = (
  bytes: Uint8Array,
  mostPages: number,
): Promise<{ pages: number; texts: string[] } | PdfFault> =>
  withPdf(bytes, (engine, document) => {
    const pages = engine.FPDF_GetPageCount(document)
    const texts: string[] = []
    for (let index = 0; index < pages && pages <= mostPages; index++) {
      const page = engine.FPDF_LoadPage(document, index)
      if (page === 0) return "damaged"
      texts.push(textOf(engine, page))
      engine.FPDF_ClosePage(page)
    }
    return pages === 0 ? "damaged" : { pages, texts }
  })

/** Pixels of the longer side: A4 at 150 dots per inch. */
const LONGER = 1754
/** A strip of paper is stretched to this, so that a watermark has room. */
const LEAST = 400
/** FPDF_ANNOT: seals and remarks are drawn too. */
const WITH_ANNOTATIONS = 1

/** The pixels lie in the engine's memory. */
function renderPage(engine: Engine, document: number, number: number): Bitmap | PdfFault {
  const page = engine.FPDF_LoadPage(document, number - 1)
  if (page === 0) return "damaged"
  const sides = [engine.FPDF_GetPageWidthF(page), engine.FPDF_GetPageHeightF(page)]
  const longer = Math.max(1, ...sides)
  const [width = LEAST, height = LEAST] = sides.map((side) => Math.max(LEAST, Math.round((side / longer) * LONGER)))
  const bitmap = engine.FPDFBitmap_Create(width, height, 0)
  if (bitmap === 0) return "too_heavy"
  engine.FPDFBitmap_FillRect(bitmap, 0, 0, width, height, 0xffffffff)
  engine.FPDF_RenderPageBitmap(bitmap, page, 0, 0, width, height, 0, WITH_ANNOTATIONS)
  // An electronic seal is a signature field, and fields are drawn only by the form filler. This engine runs no scripts.
  const form = engine.PDFiumExt_InitFormFillEnvironment(document, engine.PDFiumExt_OpenFormFillInfo())
  if (form !== 0) {
    engine.FORM_OnAfterLoadPage(page, form)
    engine.FPDF_FFLDraw(form, bitmap, page, 0, 0, width, height, 0, WITH_ANNOTATIONS)
  }
  const address = engine.FPDFBitmap_GetBuffer(bitmap)
  return { pixels: engine.heap().subarray(address, address + width * height * 4), width, height }
}

/** Draws one page, counted from 1. */
export const drawPdfPage = (bytes: Uint8Array, number: number): Promise<PagePicture | PdfFault> =>
  withPdf(bytes, (engine, document) => {
    const page = renderPage(engine, document, number)
    return typeof page === "string" ? page : pagePicture(page.pixels, page.width, page.height)
  })

/** Draws the first page in full colour. */
export const readFirstPagePixels = (bytes: Uint8Array): Promise<Bitmap | PdfFault> =>
  withPdf(bytes, (engine, document) => {
    const page = renderPage(engine, document, 1)
    return typeof page === "string" ? page : { ...page, pixels: new Uint8Array(page.pixels) }
  })
