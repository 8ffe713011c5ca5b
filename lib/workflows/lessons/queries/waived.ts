import type { EventHead } from "@/lib/core/events/schema"
import type { Locale } from "@/lib/kernel/locale"
import { db, type Tx } from "@/lib/platform/db"
import { findingsForReview } from "@/lib/workflows/readiness/queries/stream"
import { findingWords } from "@/lib/workflows/readiness/queries/words"
import type { WordedFinding } from "./lessons"

/** The findings of an event that have a waiver, also one that has ended. */
export async function waivedFindings(event: EventHead, locale: Locale, tx?: Tx): Promise<WordedFinding[]> {
  const waivers = await (tx ?? db()).waiver.findMany({ where: { eventId: event.id }, select: { findingKey: true } })
  if (waivers.length === 0) return []
  const words = findingWords(locale, event.zone)
  return (await findingsForReview(event, tx))
    .filter(({ key }) => waivers.some(({ findingKey }) => findingKey === key))
    .map((finding) => ({ key: finding.key, area: finding.area, about: words.finding(finding) }))
}
