import type { EventAccess } from "@/lib/core/events/queries/access"
import { eventFor } from "@/lib/core/events/queries/access"
import { hasGuestList } from "@/lib/core/events/rules/assembly"
import { eventDays } from "@/lib/core/events/rules/event-days"
import type { EventHead } from "@/lib/core/events/schema"
import { loadArrivals } from "@/lib/core/guest-list/queries/arrivals"
import { loadAttendees } from "@/lib/core/guest-list/queries/attendees"
import { loadQuestions } from "@/lib/core/guest-list/queries/questions"
import { loadSeatCells } from "@/lib/core/guest-list/queries/seats"
import { loadWaitedFor } from "@/lib/core/guest-list/queries/waited-for"
import { findPartners } from "@/lib/core/guest-list/rules/partners"
import { daysText, type Words } from "@/lib/core/guest-list/rules/words"
import { participantsOf } from "@/lib/core/people/queries/participants"
import { knownSearchKey } from "@/lib/core/people/queries/search-keys"
import { nameOrder } from "@/lib/core/people/rules/name-order"
import type { AddedCell } from "@/lib/core/people/schema/columns"
import { presenceOf } from "@/lib/core/presence/queries/presence"
import { type Actor, type DelegateActor, THE_PROGRAM } from "@/lib/kernel/actor"
import { fromMinutes } from "@/lib/kernel/interval"
import type { Locale } from "@/lib/kernel/locale"
import { dayOf, timeOf } from "@/lib/kernel/zoned"
import { db } from "@/lib/platform/db"
import { wordsFor } from "@/lib/platform/messages"
import { latestPublished } from "@/lib/session/itineraries/queries/versions"
import { isOnDeskShift, loadUnlistedHolderIds } from "@/lib/session/shifts/queries/desk"
import { loadShifts } from "@/lib/session/shifts/queries/rota"
import { hasHolder } from "@/lib/session/shifts/rules/conflicts"
import { mayKeepDoor } from "../policy"
import { staysAway } from "../rules/desk"
import { type DraftedSeats, planOfDay } from "../rules/desk-day"
import type { DeskLine } from "../schema/desk"
import { digestOfLink } from "./roll"

export type Desk = EventAccess & {
  readonly day: string
  readonly days: readonly string[]
  readonly lines: readonly DeskLine[]
}

async function loadSeatsOfArrived(
  eventId: string,
  arrivals: ReadonlyMap<string, unknown>,
  t: Words["t"],
): Promise<DraftedSeats> {
  const where = { eventId, assignments: { some: { participationId: { in: [...arrivals.keys()] } } } }
  const found = new Map<string, Map<string, AddedCell>>()
  for (const { id, meetingId } of await db().seatingPlan.findMany({ where, select: { id: true, meetingId: true } }))
    found.set(meetingId, new Map([...(await loadSeatCells(id, t))].filter(([personId]) => arrivals.has(personId))))
  return found
}

/** Helpers who are not on the list, with their posts on this day. */
async function loadHelpers(event: EventHead, day: string): Promise<{ id: string; name: string; posts: string[] }[]> {
  const ids = await loadUnlistedHolderIds(db(), event.id)
  if (ids.length === 0) return []
  const shifts = (await loadShifts(event.id)).shifts.filter(
    ({ from, cancelled }) => !cancelled && dayOf(fromMinutes(from), event.zone) === day,
  )
  return nameOrder(await participantsOf(event.id, db(), ids), event.settings).map(({ id, name }) => ({
    id,
    name,
    posts: [...new Set(shifts.filter((shift) => hasHolder(shift, id)).map(({ post }) => post))],
  }))
}

/** The front desk on this day, or else today or the event's nearest day. Null unless the actor may check people in at this ordinary event. */
export async function deskFor(
  actor: Actor,
  eventId: string,
  wanted: string | undefined,
  now: Date,
  locale: Locale,
): Promise<Desk | null> {
  const access = await eventFor(actor, eventId)
  if (!access || !hasGuestList(access.event) || !mayKeepDoor(actor, access.membership)) return null
  const { event } = access
  const days = eventDays(event).map(({ iso }) => iso)
  const day = days.find((iso) => iso === wanted) ?? days.find((iso) => iso >= dayOf(now, event.zone)) ?? event.endsOn
  const words = { t: wordsFor(locale, "guestList"), locale }
  const plan = (await latestPublished(db(), eventId))?.snapshot
  const arrivals = new Map(
    (await loadArrivals(db(), event)).filter((came) => came.day === day).map((came) => [came.id, came]),
  )
  const drafted = await loadSeatsOfArrived(eventId, arrivals, words.t)
  const planOf = planOfDay(
    { plan, drafted, questions: await loadQuestions(db(), eventId), presence: await presenceOf(eventId) },
    day,
    words.t,
  )
  const rows = await db().$queryRaw<{ id: string; unit: string; hashes: string[] }[]>`
    SELECT place.id, person.unit, ARRAY(SELECT hash FROM "PersonalLink", unnest(ARRAY["tokenHash", "slipHash"]) hash
      WHERE "participationId" = place.id AND "revokedAt" IS NULL AND hash IS NOT NULL) AS hashes
    FROM "Participation" place JOIN "Person" person ON person.id = place."personId" WHERE place."eventId" = ${eventId}`
  const waitedFor = await loadWaitedFor(db(), eventId)
  const details = new Map(rows.map((row) => [row.id, row]))
  const people = (await loadAttendees(db(), eventId)).map((person, at) => ({
    ...person,
    groupId: null,
    groupPosition: 0,
    listNumber: at + 1,
  }))
  const speakerIds = new Set(
    plan?.meetings.flatMap(({ cancelled, speak, moderate = [] }) => (cancelled ? [] : [...speak, ...moderate])),
  )
  const speaker = wordsFor(locale, "attendance")("badge.SPEAKER")
  const hasReplies = people.some(({ reply }) => reply === "COMING")
  const partnersOf = findPartners(people)
  const basicsOf = (id: string, name: string) => {
    const came = arrivals.get(id)
    return {
      id,
      name,
      unit: details.get(id)?.unit ?? "",
      searchKey: knownSearchKey(name),
      codes: details.get(id)?.hashes.map(digestOfLink) ?? [],
      cameAt: came ? timeOf(came.at, event.zone) : "",
      isAtDesk: came?.isAtDesk ?? false,
    }
  }
  const lines = nameOrder(people, event.settings).map((person): DeskLine => {
    const { id, name, guestOfId, reply, absentDays } = person
    const { isOtherDay, isExcused, sessions } = planOf(person)
    const isAway = staysAway(reply)
    const [partner, ...further] = partnersOf(id)
    const isPlain = speakerIds.has(id)
      ? [0, days.length].includes(absentDays.length)
      : days.length === 1 && absentDays.length === 0
    const hasDays = !isAway && !isPlain
    return {
      ...basicsOf(id, name),
      guestOfId,
      partnerId: partner && further.length === 0 ? partner.id : null,
      unexpected: isAway ? reply : isExcused ? "EXCUSED" : isOtherDay ? "OTHER_DAYS" : null,
      isUnanswered: hasReplies && reply === "NONE",
      days: [speakerIds.has(id) && speaker, hasDays && daysText(absentDays, days, words)].filter(Boolean).join(" · "),
      sessions: isAway
        ? []
        : [...sessions, ...(waitedFor.get(id) ?? []).map((title) => words.t("places.waitsFor", { title }))],
    }
  })
  const helpers = (await loadHelpers(event, day)).map(
    ({ id, name, posts }): DeskLine => ({
      ...basicsOf(id, name),
      guestOfId: null,
      partnerId: null,
      unexpected: posts.length > 0 ? null : "OTHER_DAYS",
      isUnanswered: false,
      days: wordsFor(locale, "attendance")("desk.helper"),
      sessions: posts,
      isHelper: true,
    }),
  )
  return { ...access, day, days, lines: [...lines, ...helpers] }
}

/** Today's front desk for the holder of a link. Null unless a shift of theirs opens it now. */
export async function deskForHelper(helper: DelegateActor, now: Date, locale: Locale): Promise<Desk | null> {
  if (!(await isOnDeskShift(db(), helper, now))) return null
  const desk = await deskFor(THE_PROGRAM, helper.eventId, undefined, now, locale)
  return desk && desk.day === dayOf(now, desk.event.zone) ? desk : null
}
