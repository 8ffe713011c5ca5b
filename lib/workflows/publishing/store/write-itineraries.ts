import type { Told } from "@/lib/core/contracts/change"
import { roomsKey } from "@/lib/core/meetings/rules/rooms"
import type { Tx } from "@/lib/platform/db"
import { inChunks } from "@/lib/platform/in-chunks"
import { withSpeeches } from "@/lib/session/itineraries/rules/diff"
import { itinerariesOf, touchedPeople } from "@/lib/session/itineraries/rules/itineraries"
import { type EarlierPart, follow, type PersonalVersion } from "@/lib/session/itineraries/rules/sequence"
import { speechChanges } from "@/lib/session/itineraries/rules/speeches"
import type { Change, PlanSnapshot } from "@/lib/session/itineraries/schema"
import { changesFormat, entriesFormat } from "@/lib/session/itineraries/schema/itinerary"
import { withTold } from "../queries/late-told"

type Version = { readonly id: string; readonly snapshot: PlanSnapshot }

/**
 * Writes everybody's part of a version that is being published. Whoever is not touched gets a copy of their part of the
 * `last` version. The `lines` of its late changes count among a person's changes. Returns the parts of the others, by participation id.
 */
export async function writeItineraries(
  tx: Tx,
  { id: versionId, snapshot: plan }: Version,
  last: Version | null,
  lines: readonly Told[],
): Promise<[string, PersonalVersion][]> {
  const remarks = withTold(new Map(), lines)
  const speeches = last ? speechChanges(last.snapshot, plan) : new Map<string, Change[]>()
  const touched = last ? touchedPeople(last.snapshot, plan) : new Set(plan.people.map(({ id }) => id))
  for (const id of [...remarks.keys(), ...speeches.keys()]) touched.add(id)
  const fresh = itinerariesOf(plan, touched)
  const earlier = last ? await earlierParts(tx, last, touched) : new Map<string, () => EarlierPart>()
  const ids = [...new Set([...fresh.keys(), ...earlier.keys(), ...remarks.keys()])]
  if (last)
    await tx.$executeRaw`
      INSERT INTO "Itinerary" ("versionId", "participationId", entries, changes)
      SELECT ${versionId}, "participationId", entries, '[]'::jsonb FROM "Itinerary"
      WHERE "versionId" = ${last.id} AND "participationId" <> ALL(${ids})`
  const parts: [string, PersonalVersion][] = []
  const rowOf = (participationId: string): string => {
    const part = follow(earlier.get(participationId)?.() ?? null, fresh.get(participationId) ?? null)
    part.changes = [
      ...withSpeeches(part.changes, speeches.get(participationId) ?? []),
      ...(remarks.get(participationId) ?? []),
    ]
    parts.push([participationId, part])
    return JSON.stringify({
      versionId,
      participationId,
      entries: entriesFormat.freeze(part.entries),
      changes: changesFormat.freeze(part.changes),
    })
  }
  await inChunks(
    ids,
    rowOf,
    (rows) => tx.$executeRaw`
      INSERT INTO "Itinerary" SELECT * FROM jsonb_populate_recordset(NULL::"Itinerary", ${`[${rows.join()}]`}::jsonb)`,
  )
  return parts
}

/** Each part is opened when it is asked for. */
async function earlierParts(
  tx: Tx,
  last: Version,
  people: ReadonlySet<string>,
): Promise<Map<string, () => EarlierPart>> {
  const listed = new Set(last.snapshot.people.map(({ id }) => id))
  const rows = await tx.$queryRaw<{ id: string; entries: string }[]>`
    SELECT "participationId" AS id, entries::text FROM "Itinerary"
    WHERE "versionId" = ${last.id} AND "participationId" = ANY(${[...people]})`
  const rooms = new Map(last.snapshot.meetings.map((meeting) => [meeting.id, roomsKey(meeting) || undefined]))
  const open = (entries: string): EarlierPart["entries"] =>
    entriesFormat.open(JSON.parse(entries)).map((entry) => ({ ...entry, roomId: rooms.get(entry.meetingId) }))
  return new Map(rows.map(({ id, entries }) => [id, () => ({ entries: open(entries), listed: listed.has(id) })]))
}
