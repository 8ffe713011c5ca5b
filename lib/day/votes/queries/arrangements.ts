import { eventTraits } from "@/lib/core/events/rules/assembly"
import { toMinutes } from "@/lib/kernel/interval"
import { instantOf } from "@/lib/kernel/zoned"
import type { SchedulePart } from "@/lib/session/itineraries/queries/arrangements"
import { byPerson } from "@/lib/session/itineraries/rules/arrangements"

/** The right to vote, which the members on the published list have until the event's last day ends. */
export const schedulePart: SchedulePart = {
  noun: "votes",
  followsList: true,
  async read({ event, plan, now }) {
    const end = instantOf(event.endsOn, "23:59", event.zone)
    if (!plan || !end || end <= now || !eventTraits(event).followsCongressRules) return new Map()
    const until = toMinutes(end)
    const at = toMinutes(instantOf(event.startsOn, "00:00", event.zone) ?? end)
    const members = plan.people.filter(({ category }) => category === "DEPUTY").map(({ id }) => id)
    return byPerson([[{ key: "right", at, until, sentence: { key: "mail.right", values: {} } }, members]])
  },
}
