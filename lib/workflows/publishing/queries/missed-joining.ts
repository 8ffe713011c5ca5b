import type { Writing } from "@/lib/core/contracts/change"
import { presenceOf } from "@/lib/core/presence/queries/presence"
import { isHere } from "@/lib/core/presence/rules/is-here"
import type { Tx } from "@/lib/platform/db"
import { loadSchedules } from "@/lib/session/itineraries/queries/schedules"
import { findMissedJoining, hasToldJoining, type MissedJoining } from "../rules/missed-joining"
import { loadOwnVersions } from "./own-versions"

/** The ids of the meetings that have joining details in any published version. */
async function loadEverOnline(tx: Tx, eventId: string): Promise<Set<string>> {
  const rows = await tx.$queryRaw<{ id: string }[]>`
    SELECT DISTINCT found #>> '{}' AS id FROM "PlanVersion", jsonb_path_query(snapshot,
      '$.meetings[*] ? (exists(@.joinUrl) || exists(@.joinNumber) || exists(@.joinPasscode) || exists(@.joinDialIn)).id') found
    WHERE "eventId" = ${eventId} AND number IS NOT NULL`
  return new Set(rows.map(({ id }) => id))
}

/** The coming meetings whose joining details have changed during the leave that these people have ended, by participation id. Callers check permissions. */
export async function loadMissedJoining(
  { tx, event, now }: Omit<Writing, "actor">,
  ids: readonly string[],
): Promise<Map<string, MissedJoining[]>> {
  const found = new Map<string, MissedJoining[]>()
  const everOnline = await loadEverOnline(tx, event.id)
  if (everOnline.size === 0) return found
  const presence = await presenceOf(event.id, tx)
  for (const [id, schedule] of await loadSchedules(tx, ids)) {
    const coming = schedule.entries
      .filter(({ away, open, cancelled, endsAt }) => (away || open) && !cancelled && new Date(endsAt) > now)
      .filter(({ meetingId }) => everOnline.has(meetingId))
      .filter(({ meetingId, startsAt }) => isHere(presence, id, { meetingId, startsAt: new Date(startsAt) }))
    if (coming.length === 0) continue
    const untold = new Set(coming.map(({ meetingId }) => meetingId))
    const { versions, notes } = await loadOwnVersions(tx, schedule, (version) => {
      for (const meetingId of untold) if (hasToldJoining(version, meetingId)) untold.delete(meetingId)
      return untold.size === 0
    })
    // Somebody who has registered since the version is in none.
    if (versions.length === 0) continue
    const missed = coming.flatMap(({ away: _, ...entry }) => findMissedJoining(entry, versions, notes) ?? [])
    if (missed.length > 0) found.set(id, missed)
  }
  return found
}
