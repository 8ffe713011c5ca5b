import { handOutRecord, writeAudit } from "@/lib/core/audit/store"
import type { Category } from "@/lib/core/people/schema"
import type { UserActor } from "@/lib/kernel/actor"
import { officialDate, officialDays } from "@/lib/kernel/official/dates"
import { gapsKey } from "@/lib/kernel/official/gaps"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { aside } from "@/lib/platform/aside"
import { db, inTransaction } from "@/lib/platform/db"
import { wordsFor } from "@/lib/platform/messages"
import { categoryWords, headOf } from "@/lib/session/documents/rules/paper"
import type { ReportBlock } from "@/lib/session/documents/schema/report"
import { CONTENT_TYPES, type PrintedFile, type PrintRefusal } from "@/lib/session/documents/store/print"
import { handOutReport, type PrintMoment } from "@/lib/session/documents/store/report"
import { usualLetterhead } from "@/lib/session/letters/queries"
import { type Edition, editionFor, printsOf } from "../queries/edition"
import { openGaps } from "../queries/open-gaps"
import { imposed, withFrontPages } from "../rules/booklet"
import { correctionSentence, timesFirst } from "../rules/erratum"
import { AREA } from "../rules/layout"
import { type HandbookPaperInput, KEPT_PRINTS } from "../schema"

type Printed = Promise<Outcome<PrintedFile, PrintRefusal>>

/** So many pages are set at a time, which bounds the memory. */
const PIECE = 120

/** The participation ids of those whom these rows are about. */
function peopleIn({ paper }: Edition, rows: readonly { readonly key: string }[]): string[] {
  const named = new Set(rows.flatMap(({ key }) => key.split(" ")))
  return paper.plan.people.flatMap(({ id }) => (named.has(id) ? id : []))
}

async function printErratum(
  actor: UserActor,
  edition: Edition,
  { readers, since }: HandbookPaperInput,
  when: PrintMoment,
): Printed {
  const { event, paper } = edition
  const print = (await printsOf(edition, readers)).find(({ id }) => id === since)
  if (!print) return refuse({ code: "no_such_version" })
  if (print.corrections.length === 0) return refuse({ code: "nothing_changed" })
  const t = wordsFor(when.locale, "handbook")
  const onLeave = new Set(
    paper.plan.meetings.flatMap(({ id, away = [] }) =>
      away.flatMap(({ participationId, standing }) => (standing === "onLeave" ? `seats ${id} ${participationId}` : [])),
    ),
  )
  const sorted = timesFirst(print.corrections)
  const blocks = (["times", "others"] as const).flatMap((key): ReportBlock[] => [
    { kind: "heading", text: t(`erratum.${key}`) },
    ...sorted[key].map((correction) => ({
      kind: "text" as const,
      text: correctionSentence(correction, edition.laidOut.words, t, when.locale, onLeave),
    })),
  ])
  const time = officialDate(print.createdAt, event.zone, when.locale)
  const subtitle = t("erratum.lead", {
    event: event.shortTitle,
    readers: categoryWords(paper, readers),
    version: print.versionNumber,
    time,
  })
  const { issuer } = await usualLetterhead(db(), event.id)
  blocks.push({ kind: "closing", issuer, date: officialDate(when.now, event.zone, when.locale) })
  const report = { title: t("erratum.title"), subtitle, size: "a5" as const, blocks }
  return handOutReport(
    actor,
    event,
    {
      report,
      people: peopleIn(edition, print.corrections),
      version: paper.version ?? undefined,
      madeAs: `erratum ${event.id} ${readers} ${since}`,
    },
    when,
  )
}

/** A print that says the same on the same pages as the last one is not kept again, and neither is one of an unpublished plan. */
async function recordPrint(
  actor: UserActor,
  edition: Edition,
  readers: Category,
  title: string,
  { accepts, isOld }: Record<"accepts" | "isOld", boolean>,
): Promise<void> {
  const {
    event: { id: eventId },
    paper: { version, locale, now },
    laidOut: { rows },
  } = edition
  await inTransaction(async (tx) => {
    const where = { eventId, readers, locale }
    const kept = await tx.handbookPrint.findMany({
      where,
      select: { id: true },
      orderBy: [{ createdAt: "desc" }, { id: "desc" }],
    })
    const same = await tx.handbookPrint.count({
      where: { id: kept[0]?.id ?? "", versionNumber: version ?? 0, rows: { equals: rows } },
    })
    if (version !== null && same === 0 && !isOld) {
      await tx.handbookPrint.deleteMany({ where: { id: { in: kept.slice(KEPT_PRINTS - 1).map(({ id }) => id) } } })
      await tx.handbookPrint.create({
        data: { ...where, versionNumber: version, rows, userName: actor.name, createdAt: now },
      })
    }
    if (accepts)
      await tx.acceptedHandbookGap.createMany({
        data: edition.gaps.map((gap) => ({ eventId, key: gapsKey([gap]) })),
        skipDuplicates: true,
      })
    const subject = { kind: "document", id: eventId, title }
    const people = peopleIn(edition, rows)
    await writeAudit(
      tx,
      actor,
      await handOutRecord(
        {
          eventId,
          action: "document.print",
          subject,
          people,
          content: rows,
          version: version ?? "draft",
          facts: { format: "pdf" },
        },
        tx,
      ),
    )
    return accept(null)
  })
}

/** Sets an edition. `isOld`: it is made again for the archive, and is no new print. */
export async function printEdition(
  actor: UserActor,
  edition: Edition,
  input: HandbookPaperInput,
  isOld = false,
): Printed {
  const { event, paper, laidOut } = edition
  if (laidOut.pages.length === 0) return refuse({ code: "nothing_to_print" })
  const accepts = input.acceptedGaps === gapsKey(edition.gaps)
  const gaps = accepts ? [] : (await openGaps(edition)).map(({ sentence }) => sentence)
  const t = wordsFor(paper.locale, "handbook")
  const readers = t("edition", { readers: categoryWords(paper, input.readers) })
  const cover = {
    event: event.title,
    title: t("title"),
    edition: readers,
    days: officialDays(event.startsOn, event.endsOn, paper.locale),
    contents: t("contents"),
  }
  const gapLines = gaps.length > 0 ? [paper.t("gaps.title", { count: gaps.length }), ...gaps] : []
  const pages = withFrontPages(cover, laidOut, gapLines)
  const sides = input.form === "booklet" ? imposed(pages) : pages.map((page) => [page])
  const title = t("fileName", { event: event.shortTitle, edition: readers })
  const head = { ...headOf(paper, title, ""), ...(gaps.length > 0 && { draft: paper.t("draft") }) }
  const data = { head, pitch: AREA.pitch, abreast: input.form === "booklet" ? 2 : 1 }
  const step = PIECE / data.abreast
  const pieces = Array.from({ length: Math.ceil(sides.length / step) }, (_, at) => ({
    ...data,
    sides: sides.slice(at * step, (at + 1) * step),
  }))
  const bytes = await aside("renderInPieces", "handbook", pieces)
  await recordPrint(actor, edition, input.readers, title, { accepts, isOld })
  return accept({ bytes, fileName: `${title}.pdf`, contentType: CONTENT_TYPES.pdf, mark: head.draft })
}

/** 会议手册 as a PDF, or its erratum slip. Refusals: no_such_event, nothing_to_print, no_such_version, nothing_changed. */
export async function printHandbook(actor: UserActor, input: HandbookPaperInput, when: PrintMoment): Printed {
  const edition = await editionFor(actor, input.eventId, input.readers, when)
  if (!edition) return refuse({ code: "no_such_event" })
  return input.form === "erratum" ? printErratum(actor, edition, input, when) : printEdition(actor, edition, input)
}
