import { z } from "zod"
import { receiptByToken } from "@/lib/core/accounts/store/receipt-links"
import { mayEditArea } from "@/lib/core/events/policy"
import { eventFor } from "@/lib/core/events/queries/access"
import { closedOf, isCalledOff } from "@/lib/core/events/queries/closed"
import { isSmallMeeting } from "@/lib/core/events/schema"
import { maySendNotices } from "@/lib/core/notices/policy"
import { noticeRound } from "@/lib/core/notices/rules/mail-key"
import { AWAITS_NAME, loadNamedIds } from "@/lib/core/people/queries/placeholders"
import { TAKEN_OFF } from "@/lib/core/people/queries/taken-off"
import { NAME_GIVEN } from "@/lib/core/people/rules/entry-kind"
import { seatValues } from "@/lib/core/venues/rules/seat-name"
import { type Actor, THE_PROGRAM } from "@/lib/kernel/actor"
import { listed } from "@/lib/kernel/listed"
import type { Locale } from "@/lib/kernel/locale"
import { officeLocale } from "@/lib/kernel/office-profile"
import { db, type Tx } from "@/lib/platform/db"
import { wordsFor } from "@/lib/platform/messages"
import { latestPublished } from "@/lib/session/itineraries/queries/versions"
import { itinerariesOf } from "@/lib/session/itineraries/rules/itineraries"
import type { ItineraryEntry } from "@/lib/session/itineraries/schema"
import { type Occasion, occasionFor } from "@/lib/session/unit-receipts/queries/unit-page"
import { noticeSenderOf } from "@/lib/workflows/publishing/queries/notice-sender"
import { meetingNoticeWords } from "@/lib/workflows/publishing/rules/meeting-notice"
import { mayGiveNames } from "./policy"

/** A place that is or was held for a unit. `name` is "" while it waits. */
export type UnitPlaceRow = {
  id: string
  unit: string
  name: string
  post: string
  seat: ReturnType<typeof seatValues> | null
}

/** The ids of the places that are or were held for a unit. Callers check permissions. */
export async function loadUnitPlaceIds(eventId: string, tx: Tx = db()): Promise<Set<string>> {
  const places = await tx.participation.findMany({
    where: { eventId, OR: [AWAITS_NAME, { id: { in: await loadNamedIds(eventId, tx) } }] },
    select: { id: true },
  })
  return new Set(places.map(({ id }) => id))
}

/** Whether any place is or was held for a unit. Callers check permissions. */
export const hasUnitPlaces = async (eventId: string): Promise<boolean> => (await loadUnitPlaceIds(eventId)).size > 0

const askedFor = z.object({ post: z.string() }).catch({ post: "" })

/** Whom the unit was asked for, such as 负责同志, by the id of each place that got a name. Callers check permissions. */
export async function loadAskedPosts(eventId: string): Promise<Map<string, string>> {
  const entries = await db().auditEntry.findMany({ where: { eventId, action: NAME_GIVEN }, orderBy: { id: "desc" } })
  return new Map(entries.map(({ subjectId, before }) => [subjectId, askedFor.parse(before).post]))
}

/** The units' places, each with its first published seat. Null for somebody who may not enter names. */
export async function loadUnitPlaces(actor: Actor, eventId: string): Promise<UnitPlaceRow[] | null> {
  const access = await eventFor(actor, eventId)
  if (!access || !mayGiveNames(actor, access.membership)) return null
  const namedIds = mayEditArea(actor, access.membership, "people") ? await loadNamedIds(eventId) : []
  const places = await db().participation.findMany({
    where: { eventId, event: { archivedAt: null }, NOT: TAKEN_OFF, OR: [AWAITS_NAME, { id: { in: namedIds } }] },
    orderBy: [{ listNumber: "asc" }, { id: "asc" }],
    select: { id: true, person: true },
  })
  if (places.length === 0 || (await closedOf(eventId, db())).isAdjourned || (await isCalledOff(eventId))) return []
  const seats = (await latestPublished(db(), eventId))?.snapshot.seating.flatMap((plan) => plan.seats) ?? []
  return places.map(({ id, person: { name, unit, post, isPlaceholder } }) => {
    const seat = seats.find(({ participationId }) => participationId === id)
    return { id, unit, post, name: isPlaceholder ? "" : name, seat: seat ? seatValues(seat) : null }
  })
}

/** By place, the round of its latest notice by hand. Null before the first notice, and for somebody who sends none. */
export async function loadNoticeRounds(
  actor: Actor,
  eventId: string,
  ids: string[],
): Promise<Map<string, string> | null> {
  const access = await eventFor(actor, eventId)
  if (!access || !maySendNotices(actor, access.membership)) return null
  const participationId = { in: ids }
  const notices = await db().notice.findMany({
    where: { eventId, kind: "PUBLISHED", wantsAnswer: true },
    select: { id: true, recipients: { where: { participationId }, select: { id: true } } },
  })
  if (notices.every(({ recipients }) => recipients.length === 0)) return null
  const messages = await db().handMessage.findMany({
    where: { participationId, round: { in: notices.map(({ id }) => noticeRound(id)) } },
    orderBy: { round: "asc" },
    select: { participationId: true, round: true },
  })
  return new Map(messages.map((message) => [message.participationId, message.round]))
}

/** `occasionFor` with a small meeting's notice as it would read now: a unit is not sent every change, such as another chair. */
export async function loadCurrentOccasion(...asked: Parameters<typeof occasionFor>): Promise<Occasion> {
  const occasion = await occasionFor(...asked)
  const { event, notice } = occasion
  if (notice?.kind !== "PUBLISHED" || !isSmallMeeting(event)) return occasion
  const after = (await latestPublished(db(), event.id))?.snapshot
  if (!after) return occasion
  const wording = { locale: officeLocale(), t: wordsFor(officeLocale(), "notices") }
  const words = meetingNoticeWords("invited", { before: null, after }, await noticeSenderOf(db(), event), wording)
  return { ...occasion, notice: { ...notice, ...words } }
}

/** A seat at the current or next meeting. `meeting` is its title, or "" if the event has no other. */
type NamedSeat = { name: string; seat: NonNullable<ItineraryEntry["seat"]>; meeting: string }
type UnitReceipt = { unit: string; occasion: Occasion; names: string[]; seats: NamedSeat[]; waiting: number }

/** A unit's places, and the names given for them, each with its approved substitutes. Callers check permissions. */
export async function loadReportedPlaces(eventId: string, unit: string, locale: Locale) {
  // The directory may have the reported person under another name of the unit.
  const reported = await db().auditEntry.findMany({
    where: { eventId, action: NAME_GIVEN, before: { path: ["name"], equals: unit } },
    select: { subjectId: true },
  })
  const places = await db().participation.findMany({
    where: {
      eventId,
      AND: { OR: [{ person: { unit } }, { id: { in: reported.map(({ subjectId }) => subjectId) } }] },
      NOT: TAKEN_OFF,
      OR: [AWAITS_NAME, { id: { in: await loadNamedIds(eventId) } }],
    },
    orderBy: [{ listNumber: "asc" }, { id: "asc" }],
    select: {
      id: true,
      person: { select: { name: true, isPlaceholder: true } },
      substitutes: {
        where: { represents: { some: { decision: "APPROVED", endedAt: null } } },
        orderBy: { id: "asc" },
        select: { id: true, person: { select: { name: true } } },
      },
    },
  })
  const t = wordsFor(locale, "placeholders")
  const names = places.flatMap(({ person: { name, isPlaceholder }, substitutes }) => {
    if (isPlaceholder) return []
    const others = substitutes.map(({ person }) => person.name)
    return others.length > 0 ? t("represented", { name, substitutes: listed(others, locale) }) : name
  })
  return { places, names }
}

/** What a unit's link shows after its last name. Null for any other token. */
export async function loadUnitReceipt(
  token: string,
  now: Date,
  locale: Locale = officeLocale(),
): Promise<UnitReceipt | null> {
  const subject = await receiptByToken(token)
  const access = subject && (await eventFor(THE_PROGRAM, subject.eventId))
  if (!subject || !access) return null
  const { eventId, unit } = subject
  const { places, names } = await loadReportedPlaces(eventId, unit, locale)
  const people = places.flatMap((place) => [place, ...place.substitutes])
  // Written notices are now for the people themselves, and a larger event's notice only announces a version.
  const found = await loadCurrentOccasion(access.event, { units: [unit], members: people }, now, "PUBLISHED")
  const occasion = isSmallMeeting(access.event) ? found : { ...found, notice: null }
  const plan = (await latestPublished(db(), eventId))?.snapshot
  const itineraries = plan && itinerariesOf(plan, new Set(people.map(({ id }) => id)))
  const seats = people.flatMap(({ id, person: { name } }): NamedSeat[] => {
    const next = itineraries
      ?.get(id)
      ?.find(({ seat, cancelled, away, endsAt }) => seat && !cancelled && !away && new Date(endsAt) > now)
    return next?.seat ? [{ name, seat: next.seat, meeting: plan?.meetings.length === 1 ? "" : next.title }] : []
  })
  return { unit, occasion, names, seats, waiting: places.length - names.length }
}
