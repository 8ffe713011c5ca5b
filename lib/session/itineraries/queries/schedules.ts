import { hasGuestList } from "@/lib/core/events/rules/assembly"
import { eventSettings } from "@/lib/core/events/schema"
import { groupedBy } from "@/lib/kernel/grouped"
import { PREPARED, type Tx } from "@/lib/platform/db"
import { type RevisedEntry, withCalendarState } from "../rules/calendar-entries"
import { itinerariesOf } from "../rules/itineraries"
import { withAnswers } from "../rules/live-lists"
import { narrowedTo } from "../rules/narrowed"
import type { ItineraryEntry, PlanSnapshot } from "../schema"
import { loadLiveAnswers } from "./live-answers"
import { withNewcomers } from "./newcomers"
import { PLAN_KEY, type PlanKey, planAsPublished, plansAsPublished } from "./stored-plan"

/** A person's sessions in the latest published version. `entries` ends with those that they have lost, for calendars. */
export type Schedule = {
  readonly participationId: string
  readonly eventId: string
  readonly version: PlanKey & { readonly number: number; readonly publishedAt: Date }
  readonly entries: readonly ItineraryEntry[]
  /** As far as it concerns the people who were asked for. */
  readonly plan: PlanSnapshot
}

type Row = Schedule["version"] & {
  readonly eventId: string
  readonly kind: string
  readonly settings: unknown
  readonly ids: string[]
  readonly revised: (RevisedEntry & { readonly participationId: string })[] | null
}

/** A published plan as far as it concerns these people, with their choices and days of today. */
async function loadOwnPlan(tx: Tx, published: PlanSnapshot, ids: readonly string[]): Promise<PlanSnapshot> {
  const plan = narrowedTo(published, ids)
  if (plan.people.length === 0 || !plan.meetings.some(({ live }) => live)) return plan
  const listedIds = plan.people.map(({ id }) => id)
  return withAnswers(plan, JSON.parse(await loadLiveAnswers(tx, plan.event.id, listedIds)))
}

const asInstant = (stored: string): string => new Date(stored).toISOString()

/**
 * The schedules of these people, of any events, by participation id. Pages, calendars and invitations all read them here. Those of an
 * unpublished event are left out. Leave that is newer than the version is not applied. Callers check permissions.
 */
export async function loadSchedules(tx: Tx, participationIds: readonly string[]): Promise<Map<string, Schedule>> {
  const schedules = new Map<string, Schedule>()
  if (participationIds.length === 0) return schedules
  const rows = await tx.$queryRaw<Row[]>`
    ${PREPARED} SELECT v.id, v."snapshotStamp", v.number, v."publishedAt", e.id AS "eventId", e.kind, e.settings, asked.ids,
      (SELECT json_agg(lost ORDER BY "startsAt", "meetingId") FROM (
        SELECT "participationId", "meetingId", title, "startsAt", "endsAt", revision FROM "RevisedEntry"
        WHERE "participationId" = ANY(asked.ids)) lost) AS revised
    FROM (SELECT "eventId", array_agg(id ORDER BY id) AS ids FROM "Participation" WHERE id = ANY(${[...participationIds]}::text[]) GROUP BY 1) asked
    JOIN "Event" e ON e.id = asked."eventId"
    JOIN LATERAL (SELECT id, "snapshotStamp", number, "publishedAt" FROM "PlanVersion"
      WHERE "eventId" = e.id AND number IS NOT NULL ORDER BY number DESC LIMIT 1) v ON true
    ORDER BY e.id`
  for (const [{ eventId, kind, settings, ids, revised, ...version }, published] of await plansAsPublished(tx, rows)) {
    const own = await loadOwnPlan(tx, published, ids)
    const event = { id: eventId, kind, settings: eventSettings.parse(settings) }
    const plan = hasGuestList(event) ? await withNewcomers(tx, event, own, ids) : own
    const entries = itinerariesOf(plan, new Set(ids))
    const revisedFor = groupedBy(revised ?? [], ({ participationId }) => participationId)
    for (const participationId of ids) {
      const lost = (revisedFor.get(participationId) ?? []).map(({ participationId: _, ...row }) => ({
        ...row,
        startsAt: asInstant(row.startsAt),
        endsAt: asInstant(row.endsAt),
      }))
      const all = withCalendarState(entries.get(participationId) ?? [], version.number, lost)
      schedules.set(participationId, { participationId, eventId, version, entries: all, plan })
    }
  }
  return schedules
}

/** Somebody's entries in the version with this number, with their answers of today. Null if it does not list them. Callers check permissions. */
export async function loadEarlierEntries(
  tx: Tx,
  { eventId, participationId }: Pick<Schedule, "eventId" | "participationId">,
  number: number,
): Promise<ItineraryEntry[] | null> {
  const version = await tx.planVersion.findFirst({ where: { eventId, number }, select: PLAN_KEY })
  if (!version) return null
  const plan = await loadOwnPlan(tx, await planAsPublished(tx, version), [participationId])
  return itinerariesOf(plan, new Set([participationId])).get(participationId) ?? null
}
