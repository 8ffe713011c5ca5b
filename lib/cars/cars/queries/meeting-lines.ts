import type { MeetingInput, MeetingLine } from "@/lib/core/contracts/meeting-lines"
import { fromMinutes } from "@/lib/kernel/interval"
import { listed } from "@/lib/kernel/listed"
import { dayOf } from "@/lib/kernel/zoned"
import { db } from "@/lib/platform/db"
import { wordsFor } from "@/lib/platform/messages"
import { maySeeTrips } from "../policy"
import { isBehind } from "../rules/meeting"
import { whoOf } from "../rules/rides"
import { slotsOf } from "./meetings"
import { servedRequests } from "./requests"

/** The cars for a meeting that is not where the cars are parked. */
export async function meetingLines({ actor, event, meeting, locale }: MeetingInput): Promise<MeetingLine[]> {
  const rule = maySeeTrips(actor)
    ? await db().carRule.findFirst({ select: { base: { select: { venueId: true } } } })
    : null
  if (!rule?.base) return []
  const t = wordsFor(locale, "cars")
  const requests = await servedRequests(db(), { meetingId: meeting.id, state: { not: "CANCELLED" } })
  const slot = (await slotsOf(db(), [meeting.id])).get(meeting.id) ?? null
  const line = { stage: "before", order: 75, area: "logistics", label: t("title") } as const
  const input = { label: t("request.add"), href: `/cars/meetings/${meeting.id}` }
  const [first] = requests
  if (!first) {
    const isElsewhere = slot !== null && slot.venueId !== "" && slot.venueId !== rule.base.venueId
    return isElsewhere ? [{ ...line, text: t("onMeeting.none"), state: "none", action: input }] : []
  }
  const board = { label: t("onMeeting.open"), href: `/cars?day=${dayOf(fromMinutes(first.at), event.zone)}` }
  const says = ["car_lacking", "car_behind_meeting"]
  const names = (some: typeof requests): string => listed(some.map(whoOf), locale)
  const behind = requests.filter((request) => request.state !== "RETURNED" && isBehind(request, slot))
  if (behind.length > 0)
    return [{ ...line, says, text: t("onMeeting.behind", { names: names(behind) }), state: "attention", action: board }]
  const lacking = requests.filter(({ served }) => !served)
  if (lacking.length > 0)
    return [{ ...line, says, text: t("onMeeting.lacking", { names: names(lacking) }), state: "open", action: input }]
  const vehicles = listed(
    [...new Set(requests.flatMap(({ rides }) => rides.map(({ vehicleName }) => vehicleName)))],
    locale,
  )
  return [
    { ...line, says, text: t("onMeeting.served", { names: names(requests), vehicles }), state: "done", action: input },
  ]
}
