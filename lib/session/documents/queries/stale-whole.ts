import { assemblyOf } from "@/lib/core/events/rules/assembly"
import { eventSettings } from "@/lib/core/events/schema"
import { db, type Tx } from "@/lib/platform/db"
import { wordsFor } from "@/lib/platform/messages"
import { PLAN_KEY, storedPlan } from "@/lib/session/itineraries/queries/stored-plan"
import { publishedPlan } from "@/lib/session/itineraries/queries/versions"
import type { PlanSnapshot } from "@/lib/session/itineraries/schema"
import { COMPARED_KINDS, type StaleWhole, staleSince } from "../rules/printed/outdated"

/** Compares the newest published version with those from which the programme and the slips were last printed. */
export async function staleWhole(eventId: string, tx: Tx = db()): Promise<StaleWhole> {
  const prints = await tx.printRecord.findMany({
    where: { eventId, kind: { in: [...COMPARED_KINDS] }, versionNumber: { not: null } },
    orderBy: [{ kind: "asc" }, { createdAt: "desc" }],
    distinct: ["kind"],
    select: { kind: true, versionNumber: true },
  })
  const newest = await tx.planVersion.findFirst({
    where: { eventId, status: "PUBLISHED" },
    orderBy: { number: "desc" },
    select: { number: true, ...PLAN_KEY },
  })
  const older = new Map<string, PlanSnapshot>()
  for (const { kind, versionNumber } of prints) {
    const plan = versionNumber && versionNumber !== newest?.number && (await publishedPlan(tx, eventId, versionNumber))
    if (plan) older.set(kind, plan)
  }
  if (!newest || older.size === 0) return { programme: [], slips: new Set() }
  const { kind, settings } = await tx.event.findUniqueOrThrow({
    where: { id: eventId },
    select: { kind: true, settings: true },
  })
  const assembly = assemblyOf({ kind, settings: eventSettings.parse(settings) })
  return staleSince(
    (printed) => older.get(printed),
    await storedPlan(tx, newest),
    wordsFor("zh-CN", "documents"),
    assembly,
  )
}
