import { contentOf, nameByContent } from "@/lib/kernel/file-ending"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { markInName, secretMarkOf } from "@/lib/kernel/secret-marks"
import { storable } from "@/lib/kernel/storable"
import { runAside } from "./aside"
import { pdfTexts } from "./pdf/read"
import { markInDocument } from "./upload/texts"

/** What a form may ask for, each with the contents that fit it. Its words are in the refusal `upload_wrong_kind`. */
const KINDS = {
  pdf: ["pdf"],
  picture: ["picture"],
  scan: ["pdf", "picture", "zip", "compound"],
  any: ["pdf", "picture", "zip", "compound", "other"],
} as const

export type UploadRules = {
  readonly limitMb: number
  readonly kind: keyof typeof KINDS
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

/**
 * The one check of every file that a user sends, to be kept or to be imported: its size, its kind by its content, and marks of secrecy in
 * its name and its text (保守国家秘密法 art. 29 and 31). Pictures are not read. It may take seconds, so call it after the check of rights
 * and before the transaction. Refusals: file_empty, upload_too_big, upload_wrong_kind, file_marked_secret.
 */
export async function acceptUpload(
  file: File,
  { limitMb, kind, input = "file" }: UploadRules,
): Promise<Outcome<Upload>> {
  const named = markInName(file.name)
  if (named) return refuse({ code: "file_marked_secret", mark: named, page: "name", input })
  if (file.size === 0) return refuse({ code: "file_empty", input })
  if (file.size > limitMb * 2 ** 20) return refuse({ code: "upload_too_big", limitMb, input })
  const bytes = new Uint8Array(await file.arrayBuffer())
  const content = contentOf(bytes)
  if (!KINDS[kind].some((fitting) => fitting === content)) return refuse({ code: "upload_wrong_kind", kind, input })
  const pdf = content === "pdf" ? await readPdf(bytes, MOST_PAGES) : null
  const onPage = pdf && typeof pdf !== "string" ? secretMarkOf(pdf.texts) : null
  if (onPage) return refuse({ code: "file_marked_secret", ...onPage, input })
  const mark = content === "pdf" || content === "picture" ? null : await readMark(bytes, content)
  if (mark) return refuse({ code: "file_marked_secret", mark, page: "text", input })
  return accept({ name: storable([...nameByContent(file.name, bytes)].slice(-LONGEST_NAME).join("")), bytes, pdf })
}
