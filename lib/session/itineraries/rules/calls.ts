import { callText } from "@/lib/core/meetings/rules/call-text"
import { callWindow } from "@/lib/core/meetings/rules/item-calls"
import { fromMinutes, toMinutes } from "@/lib/kernel/interval"
import { clauses } from "@/lib/kernel/listed"
import type { Locale } from "@/lib/kernel/locale"
import { officeLocale } from "@/lib/kernel/office-profile"
import type { Zone } from "@/lib/kernel/zoned"
import type { SnapshotMeeting } from "../schema"

export type PublishedCall = { startsAt: string; endsAt: string; text: string; titles: string }

/** The times of those who come for some agenda items only, and how they are worded, by participation id. */
export function publishedCalls(
  { startsAt, endsAt, agenda, calls }: SnapshotMeeting,
  zone: Zone,
  locale: Locale = officeLocale(),
): Map<string, PublishedCall> {
  const found = new Map<string, PublishedCall>()
  if (!calls || startsAt === null || endsAt === null) return found
  const meeting = { from: toMinutes(new Date(startsAt)), to: toMinutes(new Date(endsAt)), agenda }
  for (const call of calls) {
    const { from, to } = callWindow(meeting, call)
    found.set(call.participationId, {
      startsAt: fromMinutes(from).toISOString(),
      endsAt: fromMinutes(to).toISOString(),
      text: callText(call, from, zone, locale),
      titles: clauses(
        call.agendaItems.map((number) => agenda[number - 1]?.title),
        locale,
      ),
    })
  }
  return found
}
