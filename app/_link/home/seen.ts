import { subMilliseconds } from "date-fns"
import { signedInUser } from "@/lib/platform/auth"
import { clock } from "@/lib/platform/clock"
import { recordAnswersRead } from "@/lib/session/problems/store/read"
import { holderAt, recordReading, recordTasksRead, recordUnitRead } from "@/lib/workflows/personal-page/store"

export const SEEN_LIMITS = { writes: true, bytes: 1_000 } as const

/**
 * Takes the script's report that somebody has looked at a page of the link at `address`. `age` is the page's age in milliseconds:
 * a message that has come since then was not on it.
 */
export async function takeSeen(address: string, request: Request): Promise<Response> {
  const now = clock.now()
  const fields = new URLSearchParams(await request.text())
  const age = fields.get("age") ?? ""
  const eventId = fields.get("event") ?? undefined
  if (!/^\d{1,11}$/.test(age) || !/^[\w-]{0,64}$/.test(eventId ?? "")) return new Response(null, { status: 400 })
  const holder = await holderAt(address, now, eventId)
  const tab = fields.get("tab")
  const viewer = await signedInUser()
  const shownAt = subMilliseconds(now, Number(age))
  if (holder && tab === "unit") {
    if (eventId && !viewer) await recordUnitRead(holder, eventId, shownAt)
  } else if (holder) {
    const places = tab === "tasks" ? [...holder.places, ...holder.taskPlaces] : holder.places
    const isHolder = await recordReading(places, { viewer, shownAt, isHome: tab === "home" })
    if (isHolder && tab === "tasks") await recordTasksRead(places, shownAt)
    if (isHolder && (tab === "tasks" || tab === "home"))
      await recordAnswersRead(
        places.map(({ participationId }) => participationId),
        shownAt,
      )
  }
  // The page has no use for the result, not even if its link was revoked meanwhile.
  return new Response(null, { status: 204 })
}
