import { getLocale, getTranslations } from "next-intl/server"
import { AUDIT_EXPORT, auditPage } from "@/lib/core/audit/queries/page"
import { auditWords } from "@/lib/core/audit/queries/words"
import { auditFilter, type Difference } from "@/lib/core/audit/schema"
import { recordHandOut } from "@/lib/core/audit/store"
import { disposition } from "@/lib/kernel/download-name"
import { clauses, colonOf } from "@/lib/kernel/listed"
import { officeZone } from "@/lib/kernel/office-profile"
import { dayOf, stampOf } from "@/lib/kernel/zoned"
import { aside } from "@/lib/platform/aside"
import { currentActor } from "@/lib/platform/auth"
import { clock } from "@/lib/platform/clock"
import { route } from "@/lib/platform/route"

/** The filtered records as a workbook, newest first, at most AUDIT_EXPORT of them. */
export const GET = route({ isForPrograms: true }, async (request: Request) => {
  const actor = await currentActor()
  const filter = auditFilter.parse(Object.fromEntries(new URL(request.url).searchParams))
  const page = actor && (await auditPage(actor, filter, AUDIT_EXPORT))
  if (!page) return new Response(null, { status: 404 })
  const t = await getTranslations("audit")
  const locale = await getLocale()
  const words = auditWords(locale)
  const change = (difference: Difference): string =>
    `${difference.field}${colonOf(locale)}${difference.before} → ${difference.after}`
  const book = await aside(
    "writeWorkbook",
    [
      {
        name: t("title"),
        columns: [
          { header: t("column.at"), width: 18 },
          { header: t("column.who"), width: 12 },
          { header: t("column.address"), width: 16 },
          { header: t("column.what"), width: 18 },
          { header: t("column.subject"), width: 28 },
          { header: t("filter.event"), width: 24 },
          { header: t("column.change"), width: 80 },
        ],
        rows: page.lines.map((line) => [
          stampOf(new Date(line.at), officeZone()),
          words.actor(line.actorName),
          line.address,
          words.action(line.action),
          line.subjectTitle,
          line.eventTitle,
          clauses(words.changes(line.differences, line.action).map(change), locale),
        ]),
      },
    ],
    { author: actor.name },
  )
  await recordHandOut(actor, {
    action: "audit.export",
    subject: { kind: "audit", id: "audit", title: t("title") },
    people: [],
    content: page.lines,
    version: null,
    facts: { count: page.lines.length },
  })
  const name = `${t("title")}-${dayOf(clock.now(), officeZone())}.xlsx`
  return new Response(new Uint8Array(book), {
    headers: {
      "Content-Type": "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet",
      "Content-Disposition": disposition(name, "attachment", "audit"),
      "Cache-Control": "no-store",
    },
  })
})
