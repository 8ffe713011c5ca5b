import type { z } from "zod"
import { recordHandOut, recordHandOutOnce } from "@/lib/core/audit/store"
import type { DelegateActor, UserActor } from "@/lib/kernel/actor"
import type { Outcome } from "@/lib/kernel/outcome"
import { accept, refuse } from "@/lib/kernel/outcome"
import { runAside } from "@/lib/platform/aside"
import { db } from "@/lib/platform/db"
import type { PrintedFile, PrintRefusal } from "@/lib/session/documents/store/print"
import { CONTENT_TYPES } from "@/lib/session/documents/store/print"
import type { PrintMoment } from "@/lib/session/documents/store/report"
import { lettersFor, ownLetter, paperOfLetter } from "../queries"
import { scannedPdf } from "../queries/scans"
import { letterRecipients, listsPeople } from "../rules/draft"
import { letterContent, type letterFileInput } from "../schema"
import type { LetterPaper } from "../schema/paper"
import { letterVersion, type SignedVersion } from "../schema/scan"
import { letterDocx } from "../templates/docx"
import { pdfOfLetter, signedPaper } from "./pdf"

const docxAside = runAside("lib/session/letters/templates/docx", { letterDocx })

/**
 * A letter as "pdf", "text" or "docx", or one of its uploads. "pdf" is the scan of `signed` where there is one, and "text" is always the set
 * text. `given`: what stands on it; by default what was signed. Throws UnreadableRecord. Callers check permissions.
 */
export async function letterFile(
  letterId: string,
  file: string,
  given?: LetterPaper,
  signed?: SignedVersion | null,
): Promise<PrintedFile | null> {
  const contentType = "application/octet-stream"
  if (!["pdf", "text", "docx"].includes(file)) {
    const upload = await db().letterFile.findFirst({ where: { id: file, letterId } })
    return upload && { contentType, bytes: Buffer.from(upload.bytes), fileName: upload.name }
  }
  const paper = given ?? (await signedPaper(letterId))
  if (!paper) return null
  const title = paper.title.join("")
  if (file === "docx") return { fileName: `${title}.docx`, contentType, bytes: Buffer.from(await docxAside(paper)) }
  const scan = file === "pdf" && signed ? await scannedPdf(signed) : null
  return { fileName: `${title}.pdf`, contentType: CONTENT_TYPES.pdf, bytes: scan ?? (await pdfOfLetter(paper)) }
}

/** The same for a user, recorded as handed out. Refuses nothing_to_print. */
export async function printLetter(
  actor: UserActor,
  { eventId, letterId, file }: z.output<typeof letterFileInput>,
  { now }: PrintMoment,
): Promise<Outcome<PrintedFile, PrintRefusal>> {
  const pageData = await lettersFor(actor, eventId)
  const letter = pageData?.letters.find(({ id }) => id === letterId)
  if (!pageData || !letter) return refuse({ code: "nothing_to_print" })
  const draft = letter.signed ? undefined : await paperOfLetter(letter, pageData.ground, now)
  const made = await letterFile(letterId, file, draft, letterVersion(letter))
  if (!made) return refuse({ code: "nothing_to_print" })
  const people = listsPeople(letter) ? letterRecipients(letter, pageData.ground) : []
  await recordHandOut(actor, {
    eventId,
    action: "document.print",
    subject: { kind: "letter", id: letterId, title: letter.title },
    people,
    content: ["pdf", "docx", "text"].includes(file) ? (draft ?? (await signedPaper(letterId))) : made.fileName,
    version: null,
  })
  return accept(made)
}

/**
 * The PDF or an upload of one of a delegate's own letters. A sent letter never changes, so each reader is recorded once: for an
 * upload, and for a paper with a list of people. Refuses nothing_to_print; throws UnreadableRecord.
 */
export async function handOutOwnLetter(
  delegate: DelegateActor,
  recipientId: string,
  file: string,
): Promise<Outcome<PrintedFile, PrintRefusal>> {
  const letter = file === "docx" ? null : await ownLetter(delegate, recipientId)
  const paper = letter && (file === "pdf" || file === "text") ? await signedPaper(letter.id) : null
  const made = letter && (await letterFile(letter.id, file, paper ?? undefined, letterVersion(letter)))
  if (!letter || !made) return refuse({ code: "nothing_to_print" })
  const people = paper ? await peopleOnPaper(letter.id, paper) : []
  if (!paper || people.length > 0) {
    const subject = { kind: "file", id: paper ? letter.id : file, title: made.fileName }
    const { eventId } = delegate
    await recordHandOutOnce(delegate, { eventId, action: "file.download", subject, people, version: null }, "ever")
  }
  return accept(made)
}

/** Participation ids of those whom the annexes list. For a list that was signed without ids: those the letter was sent to. */
async function peopleOnPaper(id: string, { tables }: LetterPaper): Promise<string[]> {
  if (tables.some(({ people }) => people)) return [...new Set(tables.flatMap(({ people = [] }) => people))]
  if (
    !listsPeople(
      letterContent.parse((await db().letter.findUniqueOrThrow({ where: { id }, select: { content: true } })).content),
    )
  )
    return []
  const copies = await db().noticeRecipient.findMany({
    where: { notice: { letter: { id } } },
    select: { participationId: true },
  })
  return copies.map(({ participationId }) => participationId)
}
