import { recordHandOut } from "@/lib/core/audit/store"
import { mayTakeFiles } from "@/lib/core/events/policy"
import { disposition } from "@/lib/kernel/download-name"
import { runAside } from "@/lib/platform/aside"
import { currentActor } from "@/lib/platform/auth"
import { clock } from "@/lib/platform/clock"
import { currentLocale } from "@/lib/platform/i18n"
import { route } from "@/lib/platform/route"
import { weeklyInput } from "@/lib/session/documents/schema/weekly"
import { weekAround, weeklyFile } from "@/lib/session/documents/store/weekly"
import { officeEntries } from "@/lib/workflows/today/queries/calendar"

const fileAside = runAside("lib/session/documents/store/weekly", { weeklyFile })

/** 一周会议安排 as PDF or spreadsheet, as the reader may know it. */
export const GET = route({}, async (request: Request) => {
  const actor = await currentActor()
  if (!actor) return new Response(null, { status: 401 })
  if (!mayTakeFiles(actor)) return new Response(null, { status: 404 })
  const input = weeklyInput.safeParse(Object.fromEntries(new URL(request.url).searchParams))
  if (!input.success) return new Response(null, { status: 400 })
  const when = { now: clock.now(), locale: await currentLocale() }
  const others = await officeEntries(actor, await weekAround(input.data.day), when.locale)
  const { bytes, fileName, contentType, content } = await fileAside(actor, input.data, when, others)
  await recordHandOut(actor, {
    action: "weekly.export",
    subject: { kind: "weekly", id: input.data.day, title: fileName },
    people: [],
    content,
    version: null,
    facts: { format: input.data.format },
  })
  return new Response(new Uint8Array(bytes), {
    headers: {
      "Content-Type": contentType,
      "Content-Disposition": disposition(fileName, input.data.format === "pdf" ? "inline" : "attachment"),
      "Content-Length": String(bytes.byteLength),
      "Cache-Control": "private, no-store",
      "X-Content-Type-Options": "nosniff",
    },
  })
})
