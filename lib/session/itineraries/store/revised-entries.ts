import { groupedBy } from "@/lib/kernel/grouped"
import { pick } from "@/lib/kernel/pick"
import { isSame } from "@/lib/kernel/same"
import type { Tx } from "@/lib/platform/db"
import { loadLiveAnswers } from "../queries/live-answers"
import { PLAN_KEY, planAsPublished } from "../queries/stored-plan"
import { withAnswers } from "../rules/live-lists"
import { narrowedTo } from "../rules/narrowed"
import { lostEntries, type Revision, revisionsOf } from "../rules/revisions"
import type { ItineraryEntry } from "../schema"

type OwnEntry = readonly [participationId: string, entry: ItineraryEntry]

/** Stores these entries as their people last had them. An entry that many share is sent once. */
async function writeEntries(tx: Tx, eventId: string, entries: readonly OwnEntry[]): Promise<void> {
  if (entries.length === 0) return
  const groups = Array.from(
    groupedBy(entries, ([, entry]) => entry),
    ([entry, own]) => ({ ...pick(entry, ["meetingId", "title", "startsAt", "endsAt"]), ids: own.map(([id]) => id) }),
  )
  await tx.$executeRaw`
    INSERT INTO "RevisedEntry" ("eventId", "participationId", "meetingId", title, "startsAt", "endsAt")
    SELECT ${eventId}, place.id, "meetingId", entry.title, "startsAt", "endsAt"
    FROM json_to_recordset(${JSON.stringify(groups)}::json) entry(ids text[], "meetingId" text, title text, "startsAt" timestamptz, "endsAt" timestamptz),
      unnest(ids) own(id) JOIN "Participation" place ON place.id = own.id
    ON CONFLICT ("participationId", "meetingId") DO UPDATE
    SET (title, "startsAt", "endsAt") = (excluded.title, excluded."startsAt", excluded."endsAt")`
}

/** Keeps the sessions that a version takes from people, so that their calendars cancel them. */
export const recordLostEntries = (tx: Tx, eventId: string, revisions: ReadonlyMap<string, Revision>): Promise<void> =>
  writeEntries(
    tx,
    eventId,
    [...revisions].flatMap(([id, revision]) => lostEntries(revision).map((entry): OwnEntry => [id, entry])),
  )

/**
 * For people whose choices or days have changed: raises the calendar sequence of each session that differs from the published one, or
 * ever has. No version is written.
 */
export async function reviseOwnEntries(tx: Tx, eventId: string, participationIds: readonly string[]): Promise<void> {
  const where = { eventId, status: "PUBLISHED" } as const
  const version = await tx.planVersion.findFirst({ where, orderBy: { number: "desc" }, select: PLAN_KEY })
  if (!version) return
  const whole = await planAsPublished(tx, version)
  const substituteIds = whole.meetings
    .flatMap(({ away = [] }) => away)
    .flatMap(({ participationId, substituteId }) =>
      substituteId && participationIds.includes(participationId) ? substituteId : [],
    )
  const ids = [...new Set([...participationIds, ...substituteIds])]
  const published = narrowedTo(whole, ids)
  const listedIds = published.people.map(({ id }) => id)
  const answered = withAnswers(published, JSON.parse(await loadLiveAnswers(tx, eventId, listedIds)))
  const differing = [...revisionsOf(published, answered, new Set(ids))].flatMap(([id, revision]) => {
    const changed = (revision.is ?? []).filter((entry) => !revision.was?.some((other) => isSame(other, entry)))
    return [...changed, ...lostEntries(revision)].map((entry): OwnEntry => [id, entry])
  })
  await writeEntries(tx, eventId, differing)
  await tx.revisedEntry.updateMany({
    where: { eventId, participationId: { in: ids } },
    data: { revision: { increment: 1 } },
  })
}
