import { getTranslations } from "next-intl/server"
import { z } from "zod"
import { recordHandOut } from "@/lib/core/audit/store"
import { maySeePersonalData } from "@/lib/core/events/policy"
import { eventFor } from "@/lib/core/events/queries/access"
import { assemblyOf, isOfCongress } from "@/lib/core/events/rules/assembly"
import { loadOwing } from "@/lib/core/notices/queries/owing"
import { receiptsFor } from "@/lib/core/notices/queries/receipts"
import { disposition } from "@/lib/kernel/download-name"
import { aside } from "@/lib/platform/aside"
import { currentActor } from "@/lib/platform/auth"
import { route } from "@/lib/platform/route"

const query = z.object({ notice: z.string().max(64).nullable().catch(null) })

/** 电话名单: people who have not answered, with their phone numbers if the actor may see them. */
export const GET = route(
  { isForPrograms: true },
  async (request: Request, { params }: { params: Promise<{ eventId: string }> }) => {
    const actor = await currentActor()
    if (!actor) return new Response(null, { status: 401 })
    const { eventId } = await params
    const access = await eventFor(actor, eventId)
    const { notice } = query.parse({ notice: new URL(request.url).searchParams.get("notice") })
    const receipts = access && (await receiptsFor(actor, eventId, notice))
    if (!access || !receipts) return new Response(null, { status: 404 })
    if (!maySeePersonalData(actor, access.membership)) return new Response(null, { status: 403 })
    const t = await getTranslations("notices")
    const group = isOfCongress(access.event) ? "delegation" : "group"
    const assembly = assemblyOf(access.event)
    const columns = (["name", group, "duty", "phone", "open", "notice"] as const).map((key) => ({
      header: t(`list.${key}`, { assembly }),
      width: key === "notice" ? 40 : 16,
    }))
    const open = await loadOwing(eventId, notice, receipts)
    const rows = open.map((row) => [
      row.name,
      row.groupName,
      row.duty,
      row.phone,
      t(`standing.${row.standing}`),
      row.noticeTitle,
    ])
    const bytes = await aside("writeWorkbook", [{ name: t("list.sheet"), columns, rows }], {
      title: `${access.event.shortTitle}${t("list.sheet")}`,
      author: actor.name,
    })
    await recordHandOut(actor, {
      eventId,
      action: "notice.phone_list",
      subject: { kind: "event", id: eventId, title: access.event.shortTitle },
      people: [...new Set(open.map((row) => row.participationId))],
      version: null,
      facts: { format: "xlsx" },
    })
    const name = `${access.event.shortTitle}-${t("list.sheet")}.xlsx`
    return new Response(new Uint8Array(bytes), {
      headers: {
        "content-type": "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet",
        "content-disposition": disposition(name, "attachment", "phone-list"),
        "cache-control": "no-store",
      },
    })
  },
)
