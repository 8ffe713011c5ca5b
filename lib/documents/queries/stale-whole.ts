import { PLAN_KEY, storedPlan } from "@/lib/itineraries/queries/stored-plan"
import { publishedPlan } from "@/lib/itineraries/queries/versions"
import type { PlanSnapshot } from "@/lib/itineraries/schema"
import { db, type Tx } from "@/lib/platform/db"
import { wordsFor } from "@/lib/platform/messages"
import type { Paper } from "../rules/paper"
import { scheduleDocument } from "../rules/schedule"
import { changedSlips } from "../rules/slips"

/** What changed in the documents of a whole event since they were last printed. */
export type StaleWhole = {
  schedule: boolean
  /** Participation ids of the people whose slips are outdated. */
  slips: ReadonlySet<string>
}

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
  const now = await storedPlan(tx, newest)
  return {
    schedule: schedule !== null && scheduleText(schedule) !== scheduleText(now),
    slips: slips ? changedSlips(slips, now) : new Set(),
  }
}

function scheduleText(plan: PlanSnapshot): string {
  const paper: Paper = { plan, version: null, now: new Date(0), locale: "zh-CN", t: wordsFor("zh-CN", "documents") }
  const { days, rooms } = scheduleDocument(paper)
  return JSON.stringify([days, rooms])
}
