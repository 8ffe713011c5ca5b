import { getTranslations } from "next-intl/server"
import { recordHandOut } from "@/lib/core/audit/store"
import { mayTakeFiles } from "@/lib/core/events/policy"
import { assemblyOf } from "@/lib/core/events/rules/assembly"
import { guestListFor } from "@/lib/core/guest-list/queries/table"
import { inView } from "@/lib/core/people/rules/roster-page"
import { rosterSheet } from "@/lib/core/people/rules/roster-sheet"
import { columnsInUse } from "@/lib/core/people/rules/roster-view"
import { rosterView } from "@/lib/core/people/schema/roster-view"
import { disposition } from "@/lib/kernel/download-name"
import { aside } from "@/lib/platform/aside"
import { currentActor } from "@/lib/platform/auth"
import { currentLocale } from "@/lib/platform/i18n"
import { route } from "@/lib/platform/route"

/** The list as a workbook, with the same filter, order and chosen columns, and the same permission for phones and needs. */
export const GET = route(
  { isForPrograms: true },
  async (request: Request, { params }: { params: Promise<{ eventId: string }> }) => {
    const actor = await currentActor()
    if (!actor) return new Response(null, { status: 401 })
    const view = rosterView.parse(Object.fromEntries(new URL(request.url).searchParams))
    const roster = await guestListFor(actor, (await params).eventId, view, await currentLocale())
    if (!roster || !mayTakeFiles(actor)) return new Response(null, { status: 404 })
    const t = await getTranslations("people")
    const people = inView(roster.rows, view)
    const title = `${roster.event.shortTitle}${t("exportFile")}`
    const assembly = assemblyOf(roster.event)
    const sheet = rosterSheet(people, roster.maySeePersonal, t, {
      assembly,
      inUse: columnsInUse(roster.rows),
      added: roster.added,
      chosen: view.columns === "" ? undefined : ["name", ...view.columns.split(",")],
    })
    const bytes = await aside("writeWorkbook", [sheet], {
      title,
      author: actor.name,
    })
    await recordHandOut(actor, {
      eventId: roster.event.id,
      action: "people.export",
      subject: { kind: "event", id: roster.event.id, title: roster.event.shortTitle },
      people: people.map(({ id }) => id),
      content: sheet.rows,
      version: "draft",
      facts: { format: "xlsx" },
    })
    const name = `${title}.xlsx`
    return new Response(new Uint8Array(bytes), {
      headers: {
        "content-type": "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet",
        "content-disposition": disposition(name, "attachment", "people"),
        "cache-control": "no-store",
      },
    })
  },
)
