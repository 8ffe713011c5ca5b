import type { OfficeCalendar } from "@/lib/core/contracts/calendar"
import { NEIGHBOUR } from "@/lib/core/holds/schema"
import { officeSettingsOf } from "@/lib/core/office/queries/settings"
import { groupedBy } from "@/lib/kernel/grouped"
import { fromMinutes, toMinutes } from "@/lib/kernel/interval"
import { officeLocale } from "@/lib/kernel/office-profile"
import { sourceLabel } from "@/lib/kernel/sentence"
import { db } from "@/lib/platform/db"
import { wordsFor } from "@/lib/platform/messages"
import { nameablePeople } from "@/lib/schedule/bookings/queries/people"
import { mayAskForTime } from "../policy"

/** When neighbours have our people, for readers who may plan with those. */
export const calendar: OfficeCalendar = async (actor, { from, to }, locale = officeLocale()) => {
  if (!mayAskForTime(actor)) return []
  const holds = await db().occupancy.findMany({
    where: { cause: NEIGHBOUR, from: { lt: fromMinutes(to) }, to: { gt: fromMinutes(from) } },
    orderBy: [{ from: "asc" }, { subjectId: "asc" }],
  })
  if (holds.length === 0) return []
  const seen = await nameablePeople(actor, [...new Set(holds.map(({ subjectId }) => subjectId))])
  const [persons, { zone }] = await Promise.all([
    db().person.findMany({ where: { id: { in: [...seen] }, death: null }, select: { id: true, name: true } }),
    officeSettingsOf(),
  ])
  const t = wordsFor(locale, "conflicts")
  return [...groupedBy(holds, ({ causeId }) => causeId)].flatMap(([id, same]) => {
    const people = persons.filter((person) => same.some(({ subjectId }) => subjectId === person.id))
    const [hold] = same
    if (!hold || people.length === 0) return []
    return {
      id,
      from: toMinutes(hold.from),
      to: toMinutes(hold.to),
      title: sourceLabel({ source: hold.title, asOf: toMinutes(hold.createdAt) }, t("asOf"), zone, locale),
      place: "",
      people: people.map(({ id: personId, name }) => ({ personId, name })),
      leaderName: "",
      requested: false,
      isMeal: false,
      elsewhere: true,
      href: "/neighbours",
    }
  })
}
