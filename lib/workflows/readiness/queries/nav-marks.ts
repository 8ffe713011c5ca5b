import { mayReadFindings } from "@/lib/core/events/policy"
import type { EventHead } from "@/lib/core/events/schema"
import { unansweredCount } from "@/lib/core/notices/queries/requests"
import { countPeople } from "@/lib/core/presence/queries/replaced"
import type { Actor } from "@/lib/kernel/actor"
import { blocksPublishing } from "@/lib/kernel/severity"
import { db } from "@/lib/platform/db"
import { STILL_TO_DO } from "@/lib/session/tasks/queries/tasks"
import { isRed } from "../rules/board"
import { unseatedIn } from "../rules/unseated"
import { findingStream } from "./stream"

/** A number next to a page in the navigation. `alarm`: blocks publishing. `attention`: somebody should look at it. */
export type NavCount = { count: number; tone: "quiet" | "alarm" | "attention" }

/**
 * The numbers next to an event's pages: findings that block publishing, people without a seat, missing answers. None for those
 * who may not read findings. Callers have asked whether the actor may see the event.
 */
export async function eventCounts(
  actor: Actor,
  event: EventHead,
  now: Date,
): Promise<Partial<Record<string, NavCount>>> {
  if (!mayReadFindings(actor)) return {}
  const eventId = event.id
  const [people, late, unanswered, { findings }] = await Promise.all([
    countPeople(eventId),
    db().task.count({ where: { eventId, ...STILL_TO_DO, OR: [{ dueAt: { lt: now } }, { ownerId: null }] } }),
    unansweredCount(eventId),
    findingStream(event),
  ])
  const blocking = findings.filter(
    (finding) => finding.mendedAt === "schedule" && blocksPublishing(finding) && !finding.waived,
  ).length
  const unseated = unseatedIn(findings)
  return {
    people: { count: people, tone: "quiet" },
    schedule: { count: blocking, tone: "alarm" },
    seating: { count: unseated, tone: "attention" },
    notices: { count: unanswered, tone: "quiet" },
    readiness: { count: findings.filter(isRed).length, tone: "alarm" },
    tasks: { count: late, tone: "alarm" },
  }
}
