import { oncePer } from "@/lib/kernel/recent"
import type { LogEntry, PackedEntry, RegisterCopy, RegisterFeed, Roll } from "../schema/register"

/** The place of each person in a roll, by participation id. */
export const placesInRoll = oncePer((roll: Roll) => new Map(roll.people.map(({ id }, place) => [id, place])))

/** Entries for the wire, without those of people who have left the list. */
export function packLog(roll: Roll, entries: readonly LogEntry[]): PackedEntry[] {
  const places = placesInRoll(roll)
  return entries.flatMap(({ nonce, participationId, kind, way, at, door, voids }): PackedEntry[] => {
    const person = places.get(participationId)
    if (person === undefined) return []
    return [voids === "" ? [nonce, person, kind, way, at, door] : [nonce, person, kind, way, at, door, voids]]
  })
}

/** A reader's copy after a feed; the same object when nothing is new. */
export function withFeed(copy: RegisterCopy | null, feed: RegisterFeed): RegisterCopy | null {
  const base = feed.roll ? { roll: feed.roll, index: feed.index, entries: [] } : copy
  if (!base || (base === copy && feed.after === copy.after)) return copy
  const fresh = feed.entries.map(([nonce, person, kind, way, at, door, voids = ""]): LogEntry => {
    return { nonce, participationId: base.roll.people[person]?.id ?? "", kind, way, at, door, voids }
  })
  return { ...base, stamp: feed.stamp, after: feed.after, entries: [...base.entries, ...fresh] }
}
