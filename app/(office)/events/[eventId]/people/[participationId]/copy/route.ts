import { auditWords } from "@/lib/core/audit/queries/words"
import { recordHandOut } from "@/lib/core/audit/store"
import { disposition } from "@/lib/kernel/download-name"
import { aside } from "@/lib/platform/aside"
import { currentActor } from "@/lib/platform/auth"
import { currentLocale } from "@/lib/platform/i18n"
import { wordsFor } from "@/lib/platform/messages"
import { route } from "@/lib/platform/route"
import { heldAbout } from "@/lib/workflows/privacy/queries/held"
import { wholePersonFor } from "@/lib/workflows/privacy/queries/person"

type Params = { params: Promise<{ eventId: string; participationId: string }> }

/** Everything that is kept about one person, as a workbook to hand to them. */
export const GET = route({}, async (_request: Request, { params }: Params) => {
  const actor = await currentActor()
  if (!actor) return new Response(null, { status: 401 })
  const { eventId, participationId } = await params
  const found = await wholePersonFor(actor, { eventId, participationId })
  if (!found.ok) return new Response(null, { status: found.refusal.code === "no_such_person" ? 404 : 403 })
  const locale = await currentLocale()
  const t = wordsFor(locale, "privacy")
  const words = auditWords(locale)
  const rows = await heldAbout(found.value, locale, ({ action, title }) => `${words.action(action)} ${title}`)
  const columns = [
    { header: t("columns.section"), width: 20 },
    { header: t("columns.item"), width: 20 },
    { header: t("columns.value"), width: 80 },
  ]
  const title = `${t("fileName")} ${found.value.name}`
  const sheet = { name: t("fileName"), columns, rows: rows.map((row) => [...row]) }
  const bytes = await aside("writeWorkbook", [sheet], { title, author: actor.name })
  await recordHandOut(actor, {
    eventId,
    action: "person.export",
    subject: { kind: "participation", id: participationId, title: found.value.name },
    people: [participationId],
    content: sheet.rows,
    version: null,
    facts: { format: "xlsx" },
  })
  return new Response(new Uint8Array(bytes), {
    headers: {
      "content-type": "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet",
      "content-disposition": disposition(`${title}.xlsx`, "attachment", "person"),
      "cache-control": "no-store",
    },
  })
})
