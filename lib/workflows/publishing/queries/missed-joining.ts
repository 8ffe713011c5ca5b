import type { Writing } from "@/lib/core/contracts/change"
import { presenceOf } from "@/lib/core/presence/queries/presence"
import { isHere } from "@/lib/core/presence/rules/is-here"
import { groupedBy } from "@/lib/kernel/grouped"
import type { Tx } from "@/lib/platform/db"
import { changesFormat, entriesFormat } from "@/lib/session/itineraries/schema/itinerary"
import { findMissedJoining, type MissedJoining, type NotifiedVersion } from "../rules/missed-joining"

/** Somebody's parts of all published versions, newest first. */
async function loadOwnVersions(tx: Tx, participationId: string): Promise<NotifiedVersion[]> {
  const rows = await tx.itinerary.findMany({
    where: { participationId, version: { status: "PUBLISHED" } },
    select: { entries: true, versionId: true, version: { select: { number: true } } },
    orderBy: { version: { number: "desc" } },
  })
  const copies = await tx.noticeRecipient.findMany({
    where: { participationId, notice: { kind: "PUBLISHED" } },
    select: { changes: true, notice: { select: { versionId: true } } },
  })
  const copiesOf = groupedBy(copies, ({ notice }) => notice.versionId)
  return rows.map(({ entries, versionId, version }) => ({
    number: version.number ?? 0,
    entries: entriesFormat.open(entries),
    notified: (copiesOf.get(versionId) ?? []).flatMap(({ changes }) => changesFormat.open(changes)),
  }))
}

/** The coming meetings whose joining details have changed during the leave that these people have ended, by participation id. Callers check permissions. */
export async function loadMissedJoining(
  { tx, event, now }: Omit<Writing, "actor">,
  ids: readonly string[],
): Promise<Map<string, MissedJoining[]>> {
  const found = new Map<string, MissedJoining[]>()
  const everOnline = await tx.$queryRaw<{ id: string }[]>`
    SELECT DISTINCT own."participationId" AS id FROM "PlanVersion" v JOIN "Itinerary" own ON own."versionId" = v.id
    WHERE v."eventId" = ${event.id} AND own."participationId" = ANY(${[...ids]}) AND own.entries::text LIKE '%"join%'`
  if (everOnline.length === 0) return found
  const presence = await presenceOf(event.id, tx)
  for (const { id } of everOnline) {
    const versions = await loadOwnVersions(tx, id)
    const notes = await tx.heardFact.findMany({ where: { participationId: id, round: "" } })
    const missed = (versions[0]?.entries ?? [])
      .filter(({ away, open, cancelled, endsAt }) => (away || open) && !cancelled && new Date(endsAt) > now)
      .filter(({ meetingId, startsAt }) => isHere(presence, id, { meetingId, startsAt: new Date(startsAt) }))
      .map(({ away: _, ...entry }) => findMissedJoining(entry, versions, notes))
      .filter((meeting) => meeting !== null)
    if (missed.length > 0) found.set(id, missed)
  }
  return found
}
