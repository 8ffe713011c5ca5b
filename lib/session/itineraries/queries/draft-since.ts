import type { EventHead } from "@/lib/core/events/schema"
import { Recent } from "@/lib/kernel/recent"
import { clock } from "@/lib/platform/clock"
import { db } from "@/lib/platform/db"
import { diffSnapshots } from "../rules/diff"
import { draftPlan } from "./draft-plan"
import { loadInformedNewcomerIds, withNewcomers } from "./newcomers"
import { frozenPlan, type VersionHead } from "./versions"

/** How many people's own schedules differ, and in how many places. */
export type Since = { readonly people: number; readonly changes: number }

const NOTHING: Since = { people: 0, changes: 0 }
/** How many answers are kept, and for how long (milliseconds): the names of rooms belong to no event's revision. */
const KEPT = 8
const FRESH = 60_000
const kept = new Recent<{ at: number; since: Promise<Since> }>(KEPT)

async function compared(event: EventHead, versionId: string): Promise<Since> {
  const before = await frozenPlan(db(), event.id, versionId)
  if (!before) return NOTHING
  const informed = await loadInformedNewcomerIds(db(), event, before)
  const draft = await draftPlan(db(), event)
  const changes = [...diffSnapshots(await withNewcomers(db(), event, before, [...informed]), draft).values()]
  return { people: changes.length, changes: changes.reduce((sum, own) => sum + own.length, 0) }
}

/**
 * How far the draft is from a frozen version, as publishing it would tell people. Whoever counts changes since a version asks
 * here: saving twice and undoing leaves no difference. Callers check permissions.
 */
export function draftSince(event: EventHead, version: Pick<VersionHead, "id" | "draftRevision">): Promise<Since> {
  if (event.draftRevision === version.draftRevision) return Promise.resolve(NOTHING)
  const key = `${version.id} ${event.draftRevision}`
  const now = clock.now().getTime()
  const known = kept.get(key)
  if (known && now - known.at < FRESH) return known.since
  const since = compared(event, version.id)
  kept.set(key, { at: now, since })
  since.catch(() => kept.delete(key))
  return since
}
