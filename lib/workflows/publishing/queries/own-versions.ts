import { z } from "zod"
import type { HeardValue } from "@/lib/core/notices/schema/heard"
import type { Tx } from "@/lib/platform/db"
import { loadNotifiedChanges } from "@/lib/session/itineraries/queries/notice-changes"
import { loadEarlierEntries } from "@/lib/session/itineraries/queries/schedules"
import type { NotifiedVersion } from "../rules/missed-joining"

/** `notes`: what `HeardFact` has about their leave, which names versions. */
type OwnVersions = { readonly versions: readonly NotifiedVersion[]; readonly notes: readonly HeardValue[] }

const versionNumbers = z.number().nullable().array().catch([])

/**
 * Somebody's parts of the published versions, newest first. Each opens a plan, so after the first that `isEnough` only those follow that
 * their notes name. Callers check permissions.
 */
export async function loadOwnVersions(
  tx: Tx,
  place: { readonly eventId: string; readonly participationId: string },
  isEnough: (version: NotifiedVersion) => boolean,
): Promise<OwnVersions> {
  const { eventId, participationId } = place
  const notes = await tx.heardFact.findMany({ where: { participationId, round: "" } })
  const named = new Set(notes.flatMap(({ value }) => versionNumbers.parse([value].flat())))
  const notified = await loadNotifiedChanges(tx, participationId)
  const latest = await tx.planVersion.aggregate({ where: { eventId }, _max: { number: true } })
  const versions: NotifiedVersion[] = []
  let hasEnough = false
  for (let number = latest._max.number ?? 0; number > 0; number -= 1) {
    if (hasEnough && !named.has(number)) continue
    const entries = await loadEarlierEntries(tx, place, number)
    if (!entries) break
    const version = { number, entries, notified: notified.get(number) ?? [] }
    versions.push(version)
    hasEnough ||= isEnough(version)
  }
  return { versions, notes }
}
