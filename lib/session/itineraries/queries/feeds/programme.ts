import { isArchived } from "@/lib/core/events/queries/closed"
import { db } from "@/lib/platform/db"
import { publicEntries } from "../../rules/itineraries"
import type { ItineraryEntry } from "../../schema"
import { latestPublished } from "../versions"

export type ProgrammeFeed = {
  kind: "PROGRAMME"
  title: string
  zone: string
  entries: readonly ItineraryEntry[]
  stamp: Date
}

/** The public programme: the latest published version alone. Null before the first, and once archived. The link is the permission. */
export async function programmeFeed(eventId: string): Promise<ProgrammeFeed | null> {
  const version = await latestPublished(db(), eventId)
  if (!version || (await isArchived(eventId, db()))) return null
  const { snapshot, number, publishedAt } = version
  const entries = publicEntries(snapshot).map((entry) => ({ ...entry, sequence: number }))
  return { kind: "PROGRAMME", title: snapshot.event.title, zone: snapshot.event.zone, entries, stamp: publishedAt }
}
