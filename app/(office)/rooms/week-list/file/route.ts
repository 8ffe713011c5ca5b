import { recordHandOut } from "@/lib/core/audit/store"
import { mayTakeFiles } from "@/lib/core/events/policy"
import { disposition } from "@/lib/kernel/download-name"
import { runAside } from "@/lib/platform/aside"
import { currentActor } from "@/lib/platform/auth"
import { clock } from "@/lib/platform/clock"
import { currentLocale } from "@/lib/platform/i18n"
import { route } from "@/lib/platform/route"
import { weeklyAsk } from "@/lib/session/documents/schema/weekly"
import { weekAround, weeklyFile } from "@/lib/session/documents/store/weekly"
import { officeEntries } from "@/lib/workflows/today/queries/calendar"

const fileAside = runAside("lib/session/documents/store/weekly", { weeklyFile })

/** 一周会议安排 as PDF or spreadsheet, as the reader may know it. */
export const GET = route({}, async (request: Request) => {
  const actor = await currentActor()
  if (!actor) return new Response(null, { status: 401 })
  if (!mayTakeFiles(actor)) return new Response(null, { status: 404 })
  const ask = weeklyAsk.safeParse(Object.fromEntries(new URL(request.url).searchParams))
  if (!ask.success) return new Response(null, { status: 400 })
  const when = { now: clock.now(), locale: await currentLocale() }
  const others = await officeEntries(actor, await weekAround(ask.data.day), when.locale)
  const { bytes, fileName, contentType } = await fileAside(actor, ask.data, when, others)
  await recordHandOut(actor, {
    action: "weekly.export",
    subject: { kind: "weekly", id: ask.data.day, title: fileName },
    people: [],
    version: null,
    facts: { format: ask.data.format },
  })
  return new Response(new Uint8Array(bytes), {
    headers: {
      "Content-Type": contentType,
      "Content-Disposition": disposition(fileName, ask.data.format === "pdf" ? "inline" : "attachment"),
      "Content-Length": String(bytes.byteLength),
      "Cache-Control": "private, no-store",
      "X-Content-Type-Options": "nosniff",
    },
  })
})
