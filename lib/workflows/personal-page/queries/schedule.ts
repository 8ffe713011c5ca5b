import type { Arrangement } from "@/lib/core/contracts/arrangement"
import { type EventHead, eventSettings } from "@/lib/core/events/schema"
import { Prisma } from "@/lib/generated/prisma/client"
import type { Locale } from "@/lib/kernel/locale"
import { db, PREPARED } from "@/lib/platform/db"
import type { IcsEntry } from "@/lib/platform/ics"
import type { ScheduleReading } from "@/lib/session/itineraries/queries/arrangements"
import { loadSchedules, type Schedule } from "@/lib/session/itineraries/queries/schedules"
import { SCHEDULE_PARTS } from "@/lib/workflows/nouns/answers/schedule-parts"
import { loadPartsInUse } from "@/lib/workflows/publishing/queries/schedule-parts"

type NounArrangement = Arrangement & { readonly noun: string }

/** `sessions` is undefined before the event's first version. */
export type WholeSchedule = { readonly sessions?: Schedule; readonly arrangements: readonly NounArrangement[] }

/** The nouns whose parts people's own pages show. */
export const SHOWN_NOUNS = Object.keys(SCHEDULE_PARTS).filter((noun) => SCHEDULE_PARTS[noun]?.stamp)

export const CALENDAR_NOUNS = SHOWN_NOUNS.filter((noun) => SCHEDULE_PARTS[noun]?.isInCalendar)

/** SQL: the stamps of these nouns' parts for `place` in the event `e`, as a JSON object. It lacks those who have nothing there. */
export function stampsOf(now: Date, nouns: readonly string[]): Prisma.Sql {
  const pairs = nouns.flatMap((noun) => {
    const stamp = SCHEDULE_PARTS[noun]?.stamp
    return stamp
      ? Prisma.sql`${noun}::text, (SELECT json_agg(own ORDER BY own::text)::text FROM (${stamp(now)}) own)`
      : []
  })
  return Prisma.sql`json_strip_nulls(json_build_object(${pairs.length > 0 ? Prisma.join(pairs) : Prisma.empty}))`
}

/** What the nouns that have a stamp have arranged for a person. Without a `reading`, only what belongs to no event. */
async function readStamped(
  stamps: object,
  personId: string,
  now: Date,
  reading?: ScheduleReading,
): Promise<NounArrangement[]> {
  const parts = (await loadPartsInUse(db())).filter(({ noun }) => noun in stamps)
  const found = parts.map(async (part) => {
    const ofEvent = reading && (await part.read?.(reading))
    const own =
      (await part.readOfPerson?.(db(), personId, now)) ?? reading?.only?.flatMap((id) => ofEvent?.get(id) ?? [])
    return (own ?? []).map((arrangement) => ({ ...arrangement, noun: part.noun }))
  })
  return (await Promise.all(found)).flat()
}

/** The part of a person's schedule that belongs to no event. Callers check permissions. */
export async function loadArrangementsOfPerson(personId: string, now: Date): Promise<NounArrangement[]> {
  const nouns = SHOWN_NOUNS.filter((noun) => SCHEDULE_PARTS[noun]?.readOfPerson)
  const [row] = await db().$queryRaw<{ stamps: object }[]>`
    ${PREPARED} SELECT ${stampsOf(now, nouns)} AS stamps FROM (SELECT ${personId}::text AS "personId") place`
  return readStamped(row?.stamps ?? {}, personId, now)
}

type Place = Omit<EventHead, "settings"> & {
  readonly settings: unknown
  readonly participationId: string
  readonly personId: string
  /** Those whom the person stands in for. Their leave may be newer than the published version. */
  readonly principalIds: string[]
  readonly stamps: Record<string, string>
}

/**
 * The whole schedules of a person's participations, by id: the published sessions, and what all nouns, or these, have arranged from
 * `now` on. Callers check permissions.
 */
export async function loadWholeSchedules(
  participationIds: readonly string[],
  now: Date,
  nouns: readonly string[] = SHOWN_NOUNS,
): Promise<Map<string, WholeSchedule>> {
  const tx = db()
  const places = await tx.$queryRaw<Place[]>`
    ${PREPARED} SELECT e.id, e.title, e."shortTitle", e."startsOn", e."endsOn", e.zone, e."draftRevision", e.kind, e.settings,
      place.id AS "participationId", place."personId", ${stampsOf(now, nouns)} AS stamps,
      ARRAY(SELECT "participationId" FROM "Presence" WHERE "substituteId" = place.id) AS "principalIds"
    FROM "Participation" place JOIN "Event" e ON e.id = place."eventId" WHERE place.id = ANY(${[...participationIds]}::text[])`
  const schedules = await loadSchedules(tx, [...participationIds, ...places.flatMap((place) => place.principalIds)])
  const whole = new Map<string, WholeSchedule>()
  for (const { participationId: id, personId, principalIds: _, stamps, settings, ...head } of places) {
    const sessions = schedules.get(id)
    const event = { ...head, settings: eventSettings.parse(settings) }
    const reading = { tx, event, plan: sessions?.plan, now, only: [id] }
    whole.set(id, { sessions, arrangements: await readStamped(stamps, personId, now, reading) })
  }
  return whole
}

/** Somebody's sessions, and the other entries of their calendar of one event. Callers check permissions. */
export async function loadOwnCalendar(
  participationId: string,
  locale: Locale,
  now: Date,
): Promise<{ sessions?: Schedule; entries: IcsEntry[] }> {
  const whole = (await loadWholeSchedules([participationId], now, CALENDAR_NOUNS)).get(participationId)
  const entries = whole?.arrangements.flatMap(({ calendarEntry }) => calendarEntry?.(locale) ?? []) ?? []
  return { sessions: whole?.sessions, entries: entries.map((entry) => ({ ...entry, stamp: now })) }
}
