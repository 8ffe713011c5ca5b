import path from "node:path"
import { type CompileDocArgs, NodeCompiler } from "@myriaddreamin/typst-ts-node-compiler"
import { usesTwelveHours } from "@/lib/kernel/clock-label"
import { usesLetterPaper } from "@/lib/kernel/paper-size"
import { officeFamilies, printFontFiles } from "./fonts"
import { isPdfAWanted } from "./pdf/archival"
import { joinPdfs } from "./pdf/join"
import { compactSvg } from "./picture"
import { productRoot } from "./root"

let compiler: NodeCompiler | undefined
/** The office's own fonts, as JSON for the templates. */
let fonts = "[]"

/** One compiler per process: it holds the fonts (70 MB, mapped once) and compiles synchronously. */
function theCompiler(): NodeCompiler {
  if (compiler) return compiler
  fonts = JSON.stringify(officeFamilies())
  compiler = NodeCompiler.create({
    workspace: path.join(productRoot(), "lib/session/documents/templates"),
    fontArgs: [{ fontPaths: printFontFiles() }],
  })
  return compiler
}

export type PdfOptions = {
  /**
   * PDF tags for screen readers. Used for documents that are read (schedule), not for charts and sheets, where they
   * take most of the time and size.
   */
  readonly tags: boolean
}

/** A template of lib/session/documents/templates, by name, and what it draws. */
export type DocumentPart = { readonly template: string; readonly data: unknown }

/**
 * Renders a template with `data` as a PDF. The data is passed as JSON through sys.inputs, so names are never read as
 * markup. Throws when the template does not compile, which is a bug.
 */
export const renderPdf = (template: string, data: unknown, options: PdfOptions): Buffer =>
  renderParts([{ template, data }], options)

/** Several documents one after another in one PDF. */
export const renderParts = (parts: readonly DocumentPart[], { tags }: PdfOptions): Buffer =>
  // Rendered directly to bytes: a document object in JavaScript would hold tens of megabytes until the next garbage
  // collection.
  compiled(parts, (typst, args) => (isPdfAWanted() && archival(typst, args)) || typst.pdf(args, { pdfTags: tags }))

/** Null when the standard forbids something in the document, such as a character that no font has. */
function archival(typst: NodeCompiler, args: CompileDocArgs): Buffer | null {
  try {
    return typst.pdf(args, { pdfTags: false, pdfStandard: "a-2b" })
  } catch {
    return null
  }
}

/** One PDF without tags of the pieces of a long document, which are rendered one after another in the memory that one needs. PDF/A cannot be joined. */
export const renderInPieces = async (template: string, pieces: readonly unknown[]): Promise<Buffer> =>
  isPdfAWanted()
    ? renderParts(
        pieces.map((data) => ({ template, data })),
        { tags: false },
      )
    : joinPdfs(pieces.map((data) => renderPdf(template, data, { tags: false })))

/** Renders a template of one page as SVG, with text as shapes. */
export const renderSvg = (template: string, data: unknown): string =>
  compiled([{ template, data }], (typst, args) => compactSvg(typst.plainSvg(args)))

/** Decides whether digits and punctuation come from the Chinese or the Latin font. Data without a head, such as a letter's, is Chinese. */
function languageOfFile([first]: readonly DocumentPart[]): string {
  const data = first?.data as { readonly head?: { readonly lang?: string } } | undefined
  return data?.head?.lang ?? "zh"
}

function compiled<T>(parts: readonly DocumentPart[], make: (typst: NodeCompiler, args: CompileDocArgs) => T): T {
  const typst = theCompiler()
  try {
    return make(typst, {
      mainFilePath: path.join(productRoot(), "lib/session/documents/templates/document.typ"),
      inputs: {
        parts: JSON.stringify(parts),
        fonts,
        lang: languageOfFile(parts),
        clock: usesTwelveHours(languageOfFile(parts)) ? "12" : "24",
        series: usesLetterPaper() ? "letter" : "iso",
      },
    })
  } catch (error) {
    throw new Error(`Template ${parts.map(({ template }) => template).join(", ")} does not compile`, { cause: error })
  } finally {
    // Without this, memory grows without bound. Keeping one more round would hold up to 30 MB, and templates recompile
    // in a few milliseconds.
    typst.evictCache(0)
  }
}
