import { officeSettingsOf } from "@/lib/core/office/queries/settings"
import { handOutBusyFile } from "@/lib/integration/neighbours/store/neighbours"
import { disposition } from "@/lib/kernel/download-name"
import { stampOf } from "@/lib/kernel/zoned"
import { currentActor } from "@/lib/platform/auth"
import { clock } from "@/lib/platform/clock"
import { route } from "@/lib/platform/route"

/** The busy times that are shared with a neighbour, as a file to carry over. */
export const GET = route({}, async (request: Request) => {
  const actor = await currentActor()
  if (!actor) return new Response(null, { status: 401 })
  const now = clock.now()
  const file = await handOutBusyFile(actor, new URL(request.url).searchParams.get("neighbour") ?? "", now)
  if (!file.ok) return new Response(null, { status: 404 })
  const stamp = stampOf(now, (await officeSettingsOf()).zone).replace(":", "")
  return new Response(file.value.text, {
    headers: {
      "Content-Type": "text/calendar; charset=utf-8",
      "Content-Disposition": disposition(`${file.value.title} ${stamp}.ics`, "attachment", "busy"),
      "Cache-Control": "private, no-store",
    },
  })
})
