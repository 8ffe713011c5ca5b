import { assemblyOf } from "@/lib/core/events/rules/assembly"
import { eventSettings } from "@/lib/core/events/schema"
import { db, type Tx } from "@/lib/platform/db"
import { wordsFor } from "@/lib/platform/messages"
import { PLAN_KEY, storedPlan } from "@/lib/session/itineraries/queries/stored-plan"
import { publishedPlan } from "@/lib/session/itineraries/queries/versions"
import type { PlanSnapshot } from "@/lib/session/itineraries/schema"
import { type StaleWhole, staleSince } from "../rules/printed/outdated"

/** Compares the newest published version with those from which schedule and slips were last printed. */
export async function staleWhole(eventId: string, tx: Tx = db()): Promise<StaleWhole> {
  const prints = await tx.printRecord.findMany({
    where: { eventId, kind: { in: ["schedule", "slips"] }, versionNumber: { not: null } },
    orderBy: [{ kind: "asc" }, { createdAt: "desc" }],
    distinct: ["kind"],
    select: { kind: true, versionNumber: true },
  })
  const newest = await tx.planVersion.findFirst({
    where: { eventId, status: "PUBLISHED" },
    orderBy: { number: "desc" },
    select: { number: true, ...PLAN_KEY },
  })
  const before = async (kind: string): Promise<PlanSnapshot | null> => {
    const number = prints.find((print) => print.kind === kind)?.versionNumber
    if (!number || !newest || number === newest.number) return null
    return publishedPlan(tx, eventId, number)
  }
  const schedule = await before("schedule")
  const slips = await before("slips")
  if (!newest || (!schedule && !slips)) return { schedule: false, slips: new Set() }
  const { kind, settings } = await tx.event.findUniqueOrThrow({
    where: { id: eventId },
    select: { kind: true, settings: true },
  })
  const assembly = assemblyOf({ kind, settings: eventSettings.parse(settings) })
  return staleSince({ schedule, slips }, await storedPlan(tx, newest), wordsFor("zh-CN", "documents"), assembly)
}
