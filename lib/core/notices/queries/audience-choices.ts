import { eventFor } from "@/lib/core/events/queries/access"
import { eventTraits } from "@/lib/core/events/rules/assembly"
import { meetingPlansOf } from "@/lib/core/meetings/queries/plan"
import { isOpenSession } from "@/lib/core/meetings/rules/open-session"
import type { Candidate } from "@/lib/core/names/rules/candidates"
import { groupsOf, participantsOf } from "@/lib/core/people/queries/participants"
import { searchablePeople } from "@/lib/core/people/queries/search-keys"
import { stillListed } from "@/lib/core/people/rules/entry-kind"
import { CATEGORIES, type Category } from "@/lib/core/people/schema"
import type { Actor } from "@/lib/kernel/actor"
import { fromMinutes } from "@/lib/kernel/interval"
import type { Locale } from "@/lib/kernel/locale"
import { dayAndTime } from "@/lib/kernel/zoned"
import { db } from "@/lib/platform/db"
import { maySendNotices } from "../policy"
import type { DailyLimit } from "../schema/daily-limit"
import { loadDailyLimit } from "./daily-limit"

export type AudienceChoices = {
  event: { id: string; title: string; zone: string }
  categories: { category: Category; count: number }[]
  groups: { id: string; name: string; count: number }[]
  meetings: { id: string; title: string; when: string }[]
  people: Candidate[]
  /** Set when a mail to everybody would exceed the daily limit. */
  mailLimit: DailyLimit | null
}

/** The possible recipients of a notice. Null when the actor may not see the event or send notices in it. */
export async function audienceChoices(actor: Actor, eventId: string, locale: Locale): Promise<AudienceChoices | null> {
  const access = await eventFor(actor, eventId)
  if (!access || !maySendNotices(actor, access.membership)) return null
  const { id, title, zone } = access.event
  const people = stillListed(await participantsOf(eventId))
  const groups = await groupsOf(eventId)
  const meetings = await meetingPlansOf(eventId)
  const limit = await loadDailyLimit(db(), "mail")
  const countWhere = (fits: (person: (typeof people)[number]) => boolean): number => people.filter(fits).length
  return {
    event: { id, title, zone },
    categories: CATEGORIES.map((category) => ({
      category,
      count: countWhere((person) => person.category === category),
    })).filter((choice) => choice.count > 0),
    groups: groups.map((group) => ({
      id: group.id,
      name: group.name,
      count: countWhere((person) => person.groupId === group.id),
    })),
    meetings: meetings
      .filter(
        (meeting) =>
          (meeting.scopes.length > 0 || isOpenSession(meeting, eventTraits(access.event))) && !meeting.cancelled,
      )
      .map((meeting) => ({
        id: meeting.id,
        title: meeting.title,
        when: meeting.from === null ? "" : dayAndTime(fromMinutes(meeting.from), zone, locale),
      })),
    people: searchablePeople(people),
    mailLimit: limit && people.length > limit.left ? { ...limit, left: Math.max(0, limit.left) } : null,
  }
}
