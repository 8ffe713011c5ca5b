import type { z } from "zod"
import { recordHandOut } from "@/lib/core/audit/store"
import type { Actor } from "@/lib/kernel/actor"
import { officialDate } from "@/lib/kernel/official/dates"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { dayOf } from "@/lib/kernel/zoned"
import type { PrintedFile, PrintRefusal } from "@/lib/session/documents/store/print"
import { handOutReport, type PrintMoment } from "@/lib/session/documents/store/report"
import { blankNumber } from "@/lib/session/letters/rules/number"
import { anyPaper, type LetterPaper } from "@/lib/session/letters/schema/paper"
import { letterVersion, type SignedVersion } from "@/lib/session/letters/schema/scan"
import { letterFile } from "@/lib/session/letters/store/files"
import { bulletinsFor, speakersOfBulletin } from "../queries/bulletins"
import { type MinutesPageData, minutesFor } from "../queries/minutes"
import { opinionsOf } from "../queries/opinions"
import { bulletinPaper } from "../rules/bulletin"
import { opinionPaper, reportBlocksOf } from "../rules/opinion"
import { minutesBody, minutesPaper, nameLists } from "../rules/paper"
import { bulletinVersion } from "../rules/scan"
import type { bulletinFileInput, minutesFileInput } from "../schema/minutes"

type Printed = Promise<Outcome<PrintedFile, PrintRefusal>>
type About = { eventId: string; kind: string; id: string; people: readonly string[]; signed?: SignedVersion | null }

async function handOut(
  actor: Actor,
  paper: LetterPaper,
  file: string,
  { eventId, people, signed, ...subject }: About,
): Printed {
  const made = await letterFile(subject.id, file, paper, signed)
  if (!made) return refuse({ code: "nothing_to_print" })
  const title = paper.title.join("")
  await recordHandOut(actor, {
    eventId,
    action: "document.print",
    subject: { ...subject, title },
    people,
    content: paper,
    version: null,
  })
  return accept(made)
}

/** What was signed, or else what would be signed now. */
export function paperOfMinutes({ paper, isStale, written, row, event }: MinutesPageData, now: Date): LetterPaper {
  if (paper && !isStale) return paper
  const number =
    row?.letter?.number || row?.corrects?.number || blankNumber(written.head.series, dayOf(now, event.zone))
  return minutesPaper(written, { number, signedBy: "", date: officialDate(now, event.zone) })
}

/** Minutes as PDF or for a word processor, the whole record, a 审议意见, or the paper that they correct. Refuses nothing_to_print. */
export async function printMinutes(
  actor: Actor,
  { meetingId, file, format, partId, ...typed }: z.output<typeof minutesFileInput>,
  when: PrintMoment,
): Printed {
  const pageData = await minutesFor(actor, meetingId, when.now)
  if (!pageData?.row) return refuse({ code: "nothing_to_print" })
  const { event, meeting, written, row } = pageData
  const letter = file === "corrected" ? row.corrects : file === "pdf" && !pageData.isStale ? row.letter : null
  const signed = letter && letterVersion(letter)
  const about = { eventId: event.id, kind: "minutes", id: meetingId, people: [...pageData.called], signed }
  if (file === "corrected")
    return row.corrects?.paper
      ? handOut(actor, anyPaper.open(row.corrects.paper), format ?? "pdf", about)
      : refuse({ code: "nothing_to_print" })
  if (file === "opinion") {
    const proposed = (await opinionsOf(pageData)).find((opinion) => opinion.partId === partId)
    if (!proposed) return refuse({ code: "nothing_to_print" })
    const number = blankNumber(proposed.series, dayOf(when.now, event.zone))
    const unsigned = { number, signedBy: "", date: officialDate(when.now, event.zone) }
    const paper = proposed.signed?.paper ?? opinionPaper({ ...proposed, ...typed }, unsigned)
    return handOut(actor, paper, format ?? "pdf", about)
  }
  if (file !== "record") return handOut(actor, paperOfMinutes(pageData, when.now), format ?? file, about)
  const opening = written.head.opening.replace("现将会议情况纪要如下：", "")
  const body = minutesBody({ ...written, head: { ...written.head, opening }, corrects: "", wording: "prose" }, true)
  const blocks = [
    ...reportBlocksOf(body),
    ...nameLists(written.head).map(({ label, text }) => ({ kind: "text" as const, text: `${label}：${text}` })),
    { kind: "signatures" as const, labels: ["记录人", "主持人"] },
  ]
  return handOutReport(
    actor,
    event,
    { report: { title: `${meeting.title}记录`, subtitle: "", official: true, blocks }, format, people: about.people },
    when,
  )
}

/** A bulletin as PDF or for a word processor. Refuses nothing_to_print. */
export async function printBulletin(
  actor: Actor,
  { eventId, bulletinId, file }: z.output<typeof bulletinFileInput>,
): Printed {
  const pageData = await bulletinsFor(actor, eventId)
  const bulletin = pageData?.bulletins.find(({ id }) => id === bulletinId)
  if (!pageData || !bulletin) return refuse({ code: "nothing_to_print" })
  const people = speakersOfBulletin(pageData, bulletin).speakers.map(({ id }) => id)
  return handOut(actor, bulletinPaper(bulletin, pageData.event.title), file, {
    eventId,
    kind: "bulletin",
    id: bulletinId,
    signed: bulletinVersion(bulletin),
    people,
  })
}
