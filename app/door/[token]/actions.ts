"use server"

import { redirect } from "next/navigation"
import { feedByToken } from "@/lib/core/accounts/store/feed-links"
import { clock } from "@/lib/platform/clock"
import { openAction } from "@/lib/platform/open-action"
import { arriveAtDoor, extendAtDoor } from "@/lib/schedule/bookings/store/door"
import { doorInput } from "./inputs"

/**
 * The door page has no account; its link is the permission. It can confirm arrivals and extend the current booking of
 * its room.
 */
const door = openAction("door", doorInput, async ({ token, want, bookingId }) => {
  const feed = await feedByToken(token, "door", "write")
  const roomId = feed?.subjectId ?? ""
  return want === "arrive"
    ? arriveAtDoor({ roomId, bookingId }, clock.now())
    : extendAtDoor({ roomId, bookingId }, clock.now())
})

/** A plain form post that works on old tablets. Returns to the page, which shows the result. */
export async function doorAction(form: FormData): Promise<void> {
  const fields = Object.fromEntries([...form].filter(([, value]) => typeof value === "string"))
  const outcome = await door(fields as Parameters<typeof door>[0])
  const page = `/door/${encodeURIComponent(String(fields.token ?? ""))}`
  redirect(outcome.ok ? `${page}?said=${String(fields.want)}` : `${page}?refused=${outcome.refusal.code}`)
}
