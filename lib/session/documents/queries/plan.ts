import { type EventAccess, eventFor } from "@/lib/core/events/queries/access"
import { hasGuestList } from "@/lib/core/events/rules/assembly"
import { withPastDetails } from "@/lib/core/people/queries/past-details"
import { withoutTakenOff } from "@/lib/core/people/queries/taken-off"
import type { Actor } from "@/lib/kernel/actor"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { db, transaction } from "@/lib/platform/db"
import { frozenRelease, releaseHeads } from "@/lib/seating/queries/release"
import { draftPlan } from "@/lib/session/itineraries/queries/draft-plan"
import { loadErased } from "@/lib/session/itineraries/queries/erased"
import { PLAN_KEY, storedPlan } from "@/lib/session/itineraries/queries/stored-plan"
import { withErased } from "@/lib/session/itineraries/rules/erased"
import type { PlanSnapshot } from "@/lib/session/itineraries/schema"
import { planOfRelease } from "../rules/release-plan"
import type { DocumentInput } from "../schema"
import { withPresentPeople } from "./present-values"

export type PlanToPrint = {
  access: EventAccess
  plan: PlanSnapshot
  version: number | null
  release: { number: number; approved: boolean } | null
}
export type PlanRefusal = { readonly code: "no_such_event" } | { readonly code: "no_such_version" }

/**
 * The plan to print from: a published version as frozen (the newest, or the requested one), a release of one meeting as
 * frozen, or the current draft. Not found when the actor may not see the event.
 */
export async function planToPrint(
  actor: Actor,
  eventId: string,
  wanted: DocumentInput["version"],
  meetingId?: string,
): Promise<Outcome<PlanToPrint, PlanRefusal>> {
  const access = await eventFor(actor, eventId)
  if (!access) return refuse({ code: "no_such_event" })
  const found = await versionToPrint(access, wanted, meetingId)
  return found.ok ? accept(await forMeeting(found.value, meetingId)) : found
}

/** The plan for the papers of one meeting, or else of the whole event. Those of the past have the posts of their time, and count erased people. */
export async function forMeeting(found: PlanToPrint, meetingId?: string): Promise<PlanToPrint> {
  const { event } = found.access
  const erased = found.release ? null : await loadErased(event, meetingId)
  const isLater = erased !== null && (found.version === null || found.version > erased.version)
  const plan = isLater ? withErased(found.plan, erased) : found.plan
  return { ...found, plan: await withPastDetails(plan, event.id, meetingId) }
}

async function versionToPrint(
  access: EventAccess,
  wanted: DocumentInput["version"],
  meetingId: string | undefined,
): Promise<Outcome<PlanToPrint, PlanRefusal>> {
  const eventId = access.event.id
  if (wanted === "draft") {
    const plan = await transaction((tx) => draftPlan(tx, access.event), { isolationLevel: "RepeatableRead" })
    return accept({ access, plan: await withoutTakenOff(access.event, plan), version: null, release: null })
  }
  if (typeof wanted === "object") return releaseToPrint(access, meetingId, wanted.release)
  const row = await db().planVersion.findFirst({
    where: { eventId, status: "PUBLISHED", ...(wanted === "latest" ? {} : { number: wanted }) },
    orderBy: { number: "desc" },
    select: { number: true, ...PLAN_KEY },
  })
  if (!row?.number) return refuse({ code: "no_such_version" })
  const published = await storedPlan(db(), row)
  const later = { eventId, status: "PUBLISHED", number: { gt: row.number } } as const
  // Lists for the doors name those who have registered, or taken over a place, since the newest version.
  const isLive =
    hasGuestList(access.event) && (wanted === "latest" || (await db().planVersion.count({ where: later })) === 0)
  const plan = await (isLive ? withPresentPeople : withoutTakenOff)(access.event, published)
  return accept({ access, plan, version: row.number, release: null })
}

async function releaseToPrint(
  access: EventAccess,
  meetingId: string | undefined,
  number: number,
): Promise<Outcome<PlanToPrint, PlanRefusal>> {
  if (meetingId === undefined) return refuse({ code: "no_such_version" })
  const eventId = access.event.id
  const head = (await releaseHeads(db(), eventId, meetingId)).find((candidate) => candidate.number === number)
  const snapshot = head && (await frozenRelease(db(), eventId, meetingId, number))
  if (!head || !snapshot) return refuse({ code: "no_such_version" })
  const release = { number, approved: head.status === "APPROVED" }
  return accept({ access, plan: await withoutTakenOff(access.event, planOfRelease(snapshot)), version: null, release })
}
