import { gapsKey, type PaperGap } from "@/lib/kernel/official/gaps"
import { db } from "@/lib/platform/db"
import type { Edition } from "./edition"

/** The gaps of an edition that nobody has accepted for a print. */
export async function openGaps({ event, gaps }: Edition): Promise<PaperGap[]> {
  if (gaps.length === 0) return []
  const rows = await db().acceptedHandbookGap.findMany({ where: { eventId: event.id } })
  const accepted = new Set(rows.map(({ key }) => key))
  return gaps.filter((gap) => !accepted.has(gapsKey([gap])))
}
