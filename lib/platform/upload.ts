import { contentOf, type FileContent, nameByContent } from "@/lib/kernel/file-ending"
import { accept, type Outcome, type Refusal, refuse } from "@/lib/kernel/outcome"
import { markInName, secretMarkOf } from "@/lib/kernel/secret-marks"
import { storable } from "@/lib/kernel/storable"
import { runAside } from "./aside"
import { pdfTexts } from "./pdf/read"
import { unpackedFiles } from "./upload/batch"
import { markInDocument } from "./upload/texts"
import { MAX_FILE_BYTES } from "./xlsx/limits"

/** The pictures that pages show. */
const PICTURES = ["jpg", "jpeg", "png", "webp"]
/** What a form may ask for, each with the true endings that fit it. Its words are in the refusal `upload_wrong_kind`. */
const KINDS = {
  pdf: ["pdf"],
  picture: PICTURES,
  drawing: ["pdf", ...PICTURES],
  document: ["pdf", "ofd", "docx", "xlsx", "pptx", "doc", "xls", "ppt", "wps", "et", "dps", ...PICTURES],
} as const

export type UploadRules = {
  readonly limitMb: number
  /** "any" takes all but programs. */
  readonly kind: keyof typeof KINDS | "any"
  /** The field of the form at which a refusal is shown; "file" by default. */
  readonly input?: string
}

/** `name` has an ending that is true. `pdf`: what was read of a PDF, or why it could not be. */
export type Upload = {
  readonly name: string
  readonly bytes: Uint8Array<ArrayBuffer>
  readonly pdf: Awaited<ReturnType<typeof pdfTexts>> | null
}

/** Characters of a name that are kept, from its end. */
const LONGEST_NAME = 120
/** The text of a PDF with more pages is not read. */
const MOST_PAGES = 2000

const readPdf = runAside("lib/platform/pdf/read", { pdfTexts })
const readMark = runAside("lib/platform/upload/texts", { markInDocument })
const unpack = runAside("lib/platform/upload/batch", { unpackedFiles })

const RUNS_WHEN_OPENED = /\.(?:exe|com|scr|pif|msi|dll|cpl|bat|cmd|ps1|vbs|vbe|jse?|wsf|hta|lnk|reg|jar|apk|sh)$/i

/** By its ending, or by the header of a program for Windows or Linux. */
const isProgram = (name: string, bytes: Uint8Array): boolean =>
  RUNS_WHEN_OPENED.test(name) ||
  (/^(?:4d5a|7f454c46)/.test(Buffer.from(bytes.subarray(0, 4)).toString("hex")) && bytes.includes(0))

type Marked = { readonly code: "file_marked_secret"; readonly mark: string; readonly page: "name" | "text" }

function markedName({ name }: File): Marked | null {
  const mark = markInName(name)
  return mark ? { code: "file_marked_secret", mark, page: "name" } : null
}

/** For all but PDFs and pictures. */
async function markedText(bytes: Uint8Array, content: FileContent): Promise<Marked | null> {
  const mark = content === "pdf" || content === "picture" ? null : await readMark(bytes, content)
  return mark ? { code: "file_marked_secret", mark, page: "text" } : null
}

/**
 * The one check of a file that a user sends to be kept: its size, its kind by its content, and marks of secrecy in its name and its
 * text (保守国家秘密法 art. 29 and 31). Pictures are not read. It may take seconds, so call it after the check of rights and before
 * the transaction. Refusals: file_empty, upload_too_big, upload_wrong_kind, file_marked_secret.
 */
export async function acceptUpload(
  file: File,
  { limitMb, kind, input = "file" }: UploadRules,
): Promise<Outcome<Upload>> {
  const named = markedName(file)
  if (named) return refuse({ ...named, input })
  if (file.size === 0) return refuse({ code: "file_empty", input })
  if (file.size > limitMb * 2 ** 20) return refuse({ code: "upload_too_big", limitMb, input })
  const bytes = new Uint8Array(await file.arrayBuffer())
  const content = contentOf(bytes)
  const name = storable([...nameByContent(file.name, bytes)].slice(-LONGEST_NAME).join(""))
  const fits =
    kind === "any"
      ? !isProgram(name, bytes)
      : content !== "other" && KINDS[kind].some((ending) => name.toLowerCase().endsWith(`.${ending}`))
  if (!fits) return refuse({ code: "upload_wrong_kind", kind, input })
  const pdf = content === "pdf" ? await readPdf(bytes, MOST_PAGES) : null
  const onPage = pdf && typeof pdf !== "string" ? secretMarkOf(pdf.texts) : null
  if (onPage) return refuse({ code: "file_marked_secret", ...onPage, input })
  const marked = await markedText(bytes, content)
  return marked ? refuse({ ...marked, input }) : accept({ name, bytes, pdf })
}

/** Characters of an imported file's name that its reader gets, from the start: they title its sheet. */
const LONGEST_TITLE = 200

/**
 * Hands a file that a user sends to be imported to `read`, unless it is marked as secret. Its size and kind are judged by that reader,
 * which refuses the same files with the same codes on the command line. Refusals: file_marked_secret, and those of `read`.
 */
export async function importUpload<T, R extends Refusal>(
  file: File,
  read: (file: Pick<Upload, "name" | "bytes">) => Promise<Outcome<T, R>>,
): Promise<Outcome<T, R | Marked>> {
  const bytes = new Uint8Array(await file.arrayBuffer())
  // Only the reader of event files takes more, and their text is not searched.
  const isSearched = bytes.length <= MAX_FILE_BYTES
  const marked = markedName(file) ?? (isSearched ? await markedText(bytes, contentOf(bytes)) : null)
  return marked ? refuse(marked) : read({ name: storable(file.name.slice(0, LONGEST_TITLE)), bytes })
}

/**
 * `importUpload` for many files, or for zips of them: each file passes the same check, and one that is marked as secret refuses all. It may
 * take seconds, so call it after the check of rights. Refusals: file_too_big, batch_marked_secret, those of `unpackedFiles` and of `read`.
 */
export async function importUploads<T>(
  sent: readonly File[],
  read: (files: readonly Pick<Upload, "name" | "bytes">[]) => Promise<Outcome<T>>,
): Promise<Outcome<T>> {
  const size = sent.reduce((sum, file) => sum + file.size, 0)
  if (size > MAX_FILE_BYTES) return refuse({ code: "file_too_big", limitMb: MAX_FILE_BYTES / 2 ** 20 })
  const named = sent.map(markedName).find((marked) => marked !== null)
  if (named) return refuse(named)
  const packed = sent.map(async (file) => ({ name: file.name, bytes: new Uint8Array(await file.arrayBuffer()) }))
  const unpacked = await unpack(await Promise.all(packed))
  if (!unpacked.ok) return unpacked
  const files: Pick<Upload, "name" | "bytes">[] = []
  for (const { name, bytes } of unpacked.value) {
    const checked = await importUpload<Pick<Upload, "name" | "bytes">, never>(
      new File([new Uint8Array(bytes)], name),
      async (file) => accept(file),
    )
    if (!checked.ok) return refuse({ code: "batch_marked_secret", name: storable(name), mark: checked.refusal.mark })
    files.push(checked.value)
  }
  return read(files)
}
