import type { EventHead } from "@/lib/core/events/schema"
import { meetingPlansOf } from "@/lib/core/meetings/queries/plan"
import type { MeetingPlan } from "@/lib/core/meetings/schema"
import { ON_LIST } from "@/lib/core/people/queries/listing"
import { participantsOf } from "@/lib/core/people/queries/participants"
import { displayNames } from "@/lib/core/people/rules/display-names"
import { presenceOf } from "@/lib/core/presence/queries/presence"
import type { Prisma } from "@/lib/generated/prisma/client"
import { toMinutes } from "@/lib/kernel/interval"
import { clock } from "@/lib/platform/clock"
import { db, type Tx } from "@/lib/platform/db"
import { type RotaSources, rotaFacts } from "../rules/engagements"
import { type FollowedMeetings, followedMeetings, followMeetings } from "../rules/follow"
import { readRotaShifts } from "../rules/stored"
import { POST_ROLE, type Rota, type RotaFacts, type RotaShift } from "../schema"

/** The rota as helpers are told it, or with `only` the shifts of these people. Callers check permissions. */
export async function loadShifts(eventId: string, tx: Tx = db(), only?: readonly string[]): Promise<Rota> {
  const holders = only && { some: { participationId: { in: [...only] } } }
  const [rows, settings] = await Promise.all([
    tx.dutyShift.findMany({ where: { eventId, role: POST_ROLE, holders }, include: { holders: true } }),
    tx.rota.findUnique({ where: { eventId } }),
  ])
  return {
    shifts: readRotaShifts(
      rows,
      rows.flatMap(({ holders }) => holders),
    ),
    isSent: Boolean(settings?.sentAt),
    allowsSignUp: settings?.allowsSignUp ?? false,
  }
}

export const holderIdsOf = (shifts: readonly RotaShift[]): string[] => [
  ...new Set(shifts.flatMap(({ holders }) => holders.map(({ id }) => id))),
]

/** The same with the names of its people. Callers check permissions. */
export async function loadRota(
  { id: eventId }: Pick<EventHead, "id">,
  tx: Tx = db(),
): Promise<Rota & { readonly nameOf: (participationId: string) => string }> {
  const rota = await loadShifts(eventId, tx)
  const ids = holderIdsOf(rota.shifts)
  const names = displayNames(ids.length > 0 ? await participantsOf(eventId, tx, ids) : [])
  return { ...rota, nameOf: (id) => names.get(id) ?? "" }
}

/** The draft's meetings as shifts follow them. Callers check permissions. */
export async function loadDraftMeetings(tx: Tx, meetings: readonly MeetingPlan[]): Promise<FollowedMeetings> {
  const rooms = await tx.room.findMany({
    where: { id: { in: meetings.flatMap(({ roomId }) => roomId ?? []) } },
    select: { id: true, name: true, venue: { select: { name: true } } },
  })
  return followedMeetings(
    meetings,
    rooms.map(({ id, name, venue }) => ({ id, name, venueName: venue.name })),
  )
}

type OtherShifts = Required<Pick<RotaSources, "duty" | "elsewhere">>

/** The shifts of the rota's people on any duty roster, and on the rotas of other events, while this rota lasts. */
export async function loadOtherShifts(tx: Tx, eventId: string): Promise<OtherShifts> {
  const rows = await tx.$queryRaw<(OtherShifts["duty"][number] & { role: string })[]>`
    WITH rota AS (SELECT * FROM "DutyShift" WHERE "eventId" = ${eventId} AND role = ${POST_ROLE})
    SELECT shift.id, shift.role, shift."startsAt", shift."endsAt", own.id AS "participationId"
    FROM "Participation" own JOIN "Participation" other USING ("personId")
    JOIN LATERAL (SELECT * FROM "DutyShift" WHERE "holderId" = other.id
      UNION ALL SELECT shift.* FROM "ShiftHolder" JOIN "DutyShift" shift ON shift.id = "shiftId"
        WHERE "participationId" = other.id AND other.id <> own.id AND NOT shift.cancelled) shift ON true
    WHERE own."eventId" = ${eventId} AND own.id IN (SELECT "participationId" FROM "ShiftHelper"
        UNION SELECT "participationId" FROM "ShiftHolder" JOIN rota ON rota.id = "shiftId")
      AND shift."endsAt" > (SELECT min("startsAt") - interval '7 days' FROM rota)
      AND shift."startsAt" < (SELECT max("endsAt") + interval '7 days' FROM rota)
    ORDER BY shift."startsAt", shift.id, own.id`
  return {
    duty: rows.filter(({ role }) => role !== POST_ROLE),
    elsewhere: rows.filter(({ role }) => role === POST_ROLE),
  }
}

/** A filter for those whose record exists only for their work at this event, so that its organiser may correct it. */
export const onlyHelpingIn = (eventId: string): Prisma.ParticipationWhereInput => ({
  tasksOnly: true,
  person: { keptFor: null, users: { none: {} }, memberships: { none: {} }, participations: { every: { eventId } } },
})

/** The staff on the list who are not among the helpers. */
export async function loadOtherStaffIds(eventId: string, tx: Tx = db()): Promise<string[]> {
  const where = { ...ON_LIST, eventId, category: "STAFF", shiftHelper: null, person: { isPlaceholder: false } } as const
  return (await tx.participation.findMany({ where, select: { id: true } })).map(({ id }) => id)
}

export async function loadHelperIds(eventId: string, tx: Tx = db()): Promise<string[]> {
  const helpers = await tx.shiftHelper.findMany({
    where: { participation: { eventId, listedUntil: null } },
    orderBy: { participationId: "asc" },
  })
  return helpers.map(({ participationId }) => participationId)
}

/** The rota at the hours of the draft, with all that its rules need. Callers check permissions. */
export async function loadRotaFacts(event: EventHead, tx: Tx = db(), now: Date = clock.now()): Promise<RotaFacts> {
  const [{ shifts }, helperIds] = await Promise.all([loadShifts(event.id, tx), loadHelperIds(event.id, tx)])
  if (shifts.length + helperIds.length === 0) return { shifts, helperIds, engagements: new Map() }
  const [meetings, participants, presence, away, others] = await Promise.all([
    meetingPlansOf(event.id, tx),
    participantsOf(event.id, tx, [...new Set([...helperIds, ...holderIdsOf(shifts)])]),
    presenceOf(event.id, tx),
    tx.dutyLeave.findMany({ where: { participation: { eventId: event.id } }, orderBy: { startsAt: "asc" } }),
    loadOtherShifts(tx, event.id),
  ])
  const drafted = followMeetings(shifts, await loadDraftMeetings(tx, meetings), toMinutes(now))
  return rotaFacts({ event, shifts: drafted, helperIds, meetings, participants, presence, away, ...others })
}
