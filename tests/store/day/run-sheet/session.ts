import type { EventAccess } from "@/lib/core/events/queries/access"
import { eventFor } from "@/lib/core/events/queries/access"
import { rosterProposal, shiftsOf } from "@/lib/day/duty/queries"
import type { Shift } from "@/lib/day/duty/schema"
import { adoptRoster, setDutyMembers } from "@/lib/day/duty/store/plan"
import type { DelegateActor } from "@/lib/kernel/actor"
import { db } from "@/lib/platform/db"
import { accepted } from "@/tests/store/workflows/publishing/flow"
import { at, smallSession } from "@/tests/store/workflows/publishing/session"
import { cachedFixture } from "@/tests/support/cached-fixture"

export const EVE = at("2027-01-12", "09:00")

/** The small session with ten more of the staff, who have email addresses. */
export async function staffedSession() {
  const session = await smallSession()
  const { eventId, organiser } = session
  const staff: string[] = []
  for (const [nth, name] of [..."甲乙丙丁戊己庚辛壬癸"].entries()) {
    const { id: personId } = await db().person.create({ data: { name: `陈${name}`, email: `staff${nth}@example.org` } })
    staff.push((await db().participation.create({ data: { eventId, personId, category: "STAFF" } })).id)
  }
  const { event } = (await eventFor(organiser, eventId)) as EventAccess
  const byLink = (id: string | null | undefined): DelegateActor => ({
    kind: "delegate",
    eventId,
    participationId: id ?? "",
    name: "本人",
  })
  return { ...session, event, staff, byLink }
}

/** The same with a month's roster from the first day. */
export const sessionOnDuty = cachedFixture(async () => {
  const session = await staffedSession()
  const { event, eventId, organiser, staff } = session
  accepted(await setDutyMembers(organiser, { eventId, leader: staff.slice(0, 4), staff: staff.slice(4) }, EVE))
  const wish = { from: "2027-01-13", to: "2027-02-12", leader: "08:00", staff: "08:00 20:00" }
  accepted(
    await adoptRoster(
      organiser,
      { ...wish, eventId, seen: accepted(await rosterProposal(event, wish, EVE)).seen },
      EVE,
    ),
  )
  await db().outboxMessage.deleteMany()
  const [first, second] = (await shiftsOf(event)).filter(({ role }) => role === "staff") as [Shift, Shift]
  return { ...session, first, next: second }
})

/** The participations to whom mails wait, sorted. */
export const toldByMail = async (): Promise<string[]> =>
  (await db().outboxMessage.findMany()).map(({ dedupeKey }) => dedupeKey?.slice(-36) ?? "").sort()
