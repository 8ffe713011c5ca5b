import { eventOrOfficeFor } from "@/lib/core/events/queries/access"
import type { EventHead } from "@/lib/core/events/schema"
import { officeSettingsOf } from "@/lib/core/office/queries/settings"
import { presenceOf } from "@/lib/core/presence/queries/presence"
import type { Prisma } from "@/lib/generated/prisma/client"
import type { Actor } from "@/lib/kernel/actor"
import { DAY } from "@/lib/kernel/day-minutes"
import { type Interval, toMinutes } from "@/lib/kernel/interval"
import { dayAfter } from "@/lib/kernel/when/days"
import { instantOf } from "@/lib/kernel/zoned"
import type { Tx } from "@/lib/platform/db"
import { db } from "@/lib/platform/db"
import { leaveFromDuty } from "@/lib/session/shifts/rules/away"
import { POST_ROLE } from "@/lib/session/shifts/schema"
import { mayPlanTasks, mayReadTasks } from "@/lib/session/tasks/policy"
import { eventOfHelper, ownPlaceIn, staffChoices } from "@/lib/session/tasks/queries/staff"
import type { DutyElsewhere, DutyRows } from "./facts"
import { proposeRoster } from "./rules/propose"
import type { DutyCalendar } from "./rules/slots"
import { roleOf, shiftOfRow } from "./rules/stored"
import type { DutyFacts, RosterWish, Shift } from "./schema"

export const dutyCalendar = async ({ zone }: EventHead, tx?: Tx): Promise<DutyCalendar> => ({
  zone,
  ownDays: (await officeSettingsOf(tx)).ownDays,
})

/** Earliest first. Callers check permissions. */
export async function readShifts(event: EventHead, where: Prisma.DutyShiftWhereInput, tx: Tx): Promise<Shift[]> {
  const rows = await tx.dutyShift.findMany({
    where: { ...where, role: { not: POST_ROLE } },
    orderBy: [{ startsAt: "asc" }, { role: "asc" }],
  })
  if (rows.length === 0) return []
  const calendar = await dutyCalendar(event, tx)
  return rows.map((row) => shiftOfRow(row, calendar))
}

/** The shifts of an event, earliest first. Callers check permissions. */
export const shiftsOf = (event: EventHead, tx: Tx = db()): Promise<Shift[]> =>
  readShifts(event, { eventId: event.id }, tx)

/** The roster of an event with all that its rules need. Callers check permissions. */
export async function dutyFactsOf(event: EventHead, tx: Tx = db()): Promise<DutyFacts> {
  const restMinutes = event.settings.limits.dutyRestHours * 60
  const [shifts, pool] = await Promise.all([
    shiftsOf(event, tx),
    tx.dutyMember.findMany({ where: { participation: { eventId: event.id } }, orderBy: { participationId: "asc" } }),
  ])
  const ids = [
    ...new Set([
      ...pool.map(({ participationId }) => participationId),
      ...shifts.flatMap(({ holderId }) => holderId ?? []),
    ]),
  ]
  if (ids.length === 0) return { shifts, elsewhere: [], members: [], leave: [], restMinutes }
  const [elsewhere, leave, presence] = await Promise.all([
    dutyElsewhere(tx, event),
    tx.dutyLeave.findMany({ where: { participationId: { in: ids } }, orderBy: { startsAt: "asc" } }),
    presenceOf(event.id, tx),
  ])
  return {
    shifts,
    restMinutes,
    elsewhere: elsewhere.shifts,
    members: pool.map(({ participationId: id, role }) => {
      const since = elsewhere.since.get(id)
      return { id, role: roleOf(role), since: since ? toMinutes(since) : null }
    }),
    leave: [...leaveFromDuty(leave, ids, event, presence), ...elsewhere.gone],
  }
}

/** No roster is made further ahead (days). */
const FOR_GOOD = 3660

async function goneFromDirectory(tx: Tx, event: EventHead): Promise<DutyFacts["leave"]> {
  const rows = await tx.$queryRaw<{ participationId: string; lastDay: string }[]>`
    SELECT own.id AS "participationId", max(member."untilDay") AS "lastDay"
    FROM "DutyMember" pool JOIN "Participation" own ON own.id = pool."participationId"
    JOIN (SELECT "personId", least("untilDay", body."lastDay") AS "untilDay"
      FROM "BodyMember" JOIN "Body" body ON body.id = "bodyId") member USING ("personId")
    WHERE own."eventId" = ${event.id} GROUP BY own.id
    HAVING every(member."untilDay" IS NOT NULL) AND max(member."untilDay") >= to_char(own."createdAt" - interval '1 day', 'YYYY-MM-DD')
    ORDER BY own.id`
  return rows.map(({ participationId, lastDay }) => {
    const from = toMinutes(instantOf(dayAfter(lastDay, 1), "00:00", event.zone) ?? new Date(lastDay))
    return { id: null, participationId, from, to: from + FOR_GOOD * DAY }
  })
}

async function dutyElsewhere(tx: Tx, event: EventHead): Promise<DutyElsewhere> {
  const places = await tx.$queryRaw<{ id: string; ownId: string; since: Date | null }[]>`
    SELECT other.id, own.id AS "ownId", min(member.since) OVER (PARTITION BY own.id) AS since
    FROM "Participation" own JOIN "Participation" other USING ("personId")
    LEFT JOIN "DutyMember" pool ON pool."participationId" = own.id
    LEFT JOIN "DutyMember" member ON member."participationId" = other.id AND member.role = pool.role
    WHERE own."eventId" = ${event.id}
      AND (pool.role IS NOT NULL OR own.id IN (SELECT "holderId" FROM "DutyShift" WHERE "eventId" = ${event.id}))`
  const ownIds = new Map(places.map(({ id, ownId }) => [id, ownId]))
  const others = await readShifts(event, { eventId: { not: event.id }, holderId: { in: [...ownIds.keys()] } }, tx)
  return {
    shifts: others.map((shift) => ({ ...shift, note: "", holderId: ownIds.get(shift.holderId ?? "") ?? null })),
    since: new Map(places.map(({ ownId, since }) => [ownId, since])),
    gone: await goneFromDirectory(tx, event),
  }
}

/** For the facts. Callers check permissions. */
export const installation = async (
  tx: Tx,
  { event }: { event: EventHead },
  rows: DutyRows,
): Promise<DutyElsewhere | undefined> =>
  rows.DutyMember.length > 0 || rows.DutyShift.some(({ role }) => role !== POST_ROLE)
    ? dutyElsewhere(tx, event)
    : undefined

/** What is handed over with a shift. Callers check permissions. */
export const openIncidentsOf = (eventId: string, tx: Tx = db()) =>
  tx.incident.findMany({
    where: { eventId, entries: { none: { kind: "ended" } } },
    select: { id: true, title: true, place: true },
    orderBy: { id: "asc" },
  })

/** The times of an event's meetings, through which duty is kept. The office's own meetings need none. */
async function meetingTimes({ id: eventId, kind }: EventHead): Promise<Interval[]> {
  if (kind === "office") return []
  const rows = await db().meeting.findMany({
    where: { eventId, cancelledAt: null },
    select: { startsAt: true, endsAt: true },
  })
  return rows.flatMap(({ startsAt, endsAt }) =>
    startsAt && endsAt ? { from: toMinutes(startsAt), to: toMinutes(endsAt) } : [],
  )
}

/** The roster for a user, or for somebody who works there and has a link. `me`: their participation id. Null when they may not see it. */
export async function dutyFor(actor: Actor, eventId: string, now: Date) {
  const access = await eventOrOfficeFor(actor, eventId)
  const event = actor.kind === "delegate" ? await eventOfHelper(actor) : mayReadTasks(actor) && access?.event
  if (!event) return null
  const [facts, meetings, incidents, me] = await Promise.all([
    dutyFactsOf(event),
    meetingTimes(event),
    openIncidentsOf(event.id),
    ownPlaceIn(actor, event.id),
  ])
  const people = await staffChoices(event.id, [
    ...facts.shifts.map(({ holderId }) => holderId),
    ...facts.members.map(({ id }) => id),
  ])
  const membership = access?.membership ?? null
  return {
    ...people,
    event,
    membership,
    facts,
    meetings,
    incidents,
    me,
    now: toMinutes(now),
    mayPlan: mayPlanTasks(actor, membership),
  }
}
export type DutyPageData = NonNullable<Awaited<ReturnType<typeof dutyFor>>>

/** `proposeRoster` for an event as it stands. Callers check permissions. */
export const rosterProposal = async (event: EventHead, wish: RosterWish, now: Date, tx?: Tx) =>
  proposeRoster(await dutyFactsOf(event, tx), wish, await dutyCalendar(event, tx), toMinutes(now))
