import { eventFor } from "@/lib/core/events/queries/access"
import { isArchived } from "@/lib/core/events/queries/closed"
import { assemblyOf, hasGuestList } from "@/lib/core/events/rules/assembly"
import type { EventHead } from "@/lib/core/events/schema"
import { PLAN_AREAS } from "@/lib/core/undo-steps/schema"
import type { Actor } from "@/lib/kernel/actor"
import type { Locale } from "@/lib/kernel/locale"
import { Recent } from "@/lib/kernel/recent"
import { db } from "@/lib/platform/db"
import { wordsFor } from "@/lib/platform/messages"
import { mayReadVersions } from "@/lib/session/itineraries/policy"
import { draftPlan } from "@/lib/session/itineraries/queries/draft-plan"
import { loadInformedNewcomerIds, loadNewcomerIds } from "@/lib/session/itineraries/queries/newcomers"
import { PLAN_KEY, storedPlan } from "@/lib/session/itineraries/queries/stored-plan"
import { frozenPlan, latestPublished, type VersionHead } from "@/lib/session/itineraries/queries/versions"
import { planFormat } from "@/lib/session/itineraries/schema/plan"
import { stateOf } from "@/lib/workflows/readiness/queries/stream"
import { findParts, PlanPair } from "../rules/compare"
import { groupParts } from "../rules/dependencies"
import { isAnswer, type Offered, offerOf } from "../rules/offers"
import { describePart, type Wording } from "../rules/sentences"
import { keyOf, type Part } from "../schema"
import { loadPending, type Published } from "./pending"

export type ListedChange = Offered & {
  /** Its first parts in words, and the number of the others. */
  readonly sentences: readonly string[]
  readonly more: number
  /** Who made it, if that is known. */
  readonly byNames: readonly string[]
  /** The step that undoes all of it, if there is one. */
  readonly stepId: string | null
}

const NAMED = 6
const OPEN = ["PROPOSED" as const, "CHECKED" as const]
type Step = { readonly id: bigint; readonly byName: string; readonly touches: (part: Part) => boolean }

async function loadSteps(eventId: string, since: Date): Promise<Step[]> {
  const rows = await db().step.findMany({
    where: { eventId, area: { in: [...PLAN_AREAS] }, undoneAt: null, at: { gte: since } },
    select: { id: true, byName: true, planId: true, touched: true },
    orderBy: { id: "desc" },
  })
  const plans = await db().seatingPlan.findMany({ where: { eventId }, select: { id: true, meetingId: true } })
  return rows.map(({ id, byName, planId, touched }) => {
    const ids = new Set(touched)
    const seated = plans.find((plan) => plan.id === planId)?.meetingId
    return { id, byName, touches: (part) => (part.kind === "seats" ? part.id === seated : ids.has(part.id)) }
  })
}

/** What the last review has held back. Versions without some changes keep the revision of the last one that had all. */
async function loadHeldBack(eventId: string, draftRevision: number): Promise<string[]> {
  const version = await db().planVersion.findFirst({
    where: { eventId, status: { in: ["PUBLISHED", ...OPEN] }, draftRevision, heldBack: { isEmpty: false } },
    select: { heldBack: true },
    orderBy: { id: "desc" },
  })
  return version?.heldBack ?? []
}

/** The keys of the parts that the version which waits for its check would publish. */
async function loadSubmittedKeys(event: EventHead, published: Published, now: Date): Promise<Set<string>> {
  const where = { eventId: event.id, status: { in: OPEN } }
  const open = await db().planVersion.findFirst({ where, select: { ...PLAN_KEY, lateChangeIds: true } })
  if (!open) return new Set()
  const { changes } = await loadPending(db(), event, published, now, {
    ...open,
    snapshot: await storedPlan(db(), open),
  })
  return new Set(changes.flatMap(({ parts }) => parts.map(({ kind, id }) => keyOf(kind, id))))
}

/** The changes of the draft, or of one version, in words. Null before the first version. Callers check permissions. */
export async function listChanges(
  event: EventHead,
  now: Date,
  locale: Locale,
  versionId?: string,
): Promise<ListedChange[] | null> {
  const where = { id: versionId, eventId: event.id }
  const select = { ...PLAN_KEY, lateChangeIds: true, number: true }
  const version = versionId ? await db().planVersion.findFirst({ where, select }) : null
  const earlier = await db().planVersion.findFirst({
    where: { eventId: event.id, status: "PUBLISHED", number: { lt: version?.number ?? undefined } },
    select: { ...PLAN_KEY, draftRevision: true, publishedAt: true },
    orderBy: { number: "desc" },
  })
  if (!earlier?.publishedAt) return null
  const published = { ...earlier, snapshot: await storedPlan(db(), earlier) }
  const submitted = version ? { ...version, snapshot: await storedPlan(db(), version) } : undefined
  const { pair, changes, records } = await loadPending(db(), event, published, now, submitted)
  const steps = changes.length > 0 ? await loadSteps(event.id, earlier.publishedAt) : []
  const heldKeys = changes.length > 0 ? await loadHeldBack(event.id, earlier.draftRevision) : []
  const submittedKeys = submitted ? null : await loadSubmittedKeys(event, published, now)
  const personIds = changes.flatMap(({ parts }) => parts.flatMap(({ kind, id }) => (kind === "person" ? id : [])))
  const newcomerIds = new Set(await loadNewcomerIds(db(), event, published.snapshot, personIds))
  const isRenaming = ({ kind, id }: Part): boolean => {
    const was = pair.people.was.get(id)
    const is = pair.people.is.get(id)
    return kind === "person" && was !== undefined && is !== undefined && was.name !== is.name
  }
  const late = wordsFor(locale, "lateChange")
  const wording: Wording = {
    t: wordsFor(locale, "review"),
    locale,
    recordOf(id) {
      const { record, authorIds } = records.find((row) => row.id === id) ?? {}
      const what = record ? late(`whats.${record.what}`, { assembly: assemblyOf(event) }) : ""
      return { what, subject: record?.subject.name ?? "", isUndone: authorIds?.length === 0 }
    },
  }
  const authorsOf = (changeIds: readonly string[]): string[] =>
    records.flatMap(({ id, byName }) => (changeIds.includes(id) ? byName : []))
  return changes.map((change) => {
    const { parts } = change
    const offer = offerOf(change)
    const own = steps.filter(({ touches }) => parts.some(touches))
    const [only, another] = own
    // A late change says who is absent.
    const named = parts.filter(({ kind }) => kind !== "absence" || offer.changeIds.length === 0)
    return {
      ...offer,
      sentences: named.slice(0, NAMED).map((part) => describePart(pair, part, wording)),
      more: Math.max(0, named.length - NAMED),
      isOnLiveList: parts.some(({ id }) => newcomerIds.has(id)) || (hasGuestList(event) && parts.every(isRenaming)),
      wasHeld: parts.some((part) => !isAnswer(part) && heldKeys.includes(keyOf(part.kind, part.id))),
      isSubmitted: parts.some(({ kind, id }) => submittedKeys?.has(keyOf(kind, id)) ?? true),
      byNames: [...new Set([...authorsOf(offer.changeIds), ...own.map(({ byName }) => byName)])],
      stepId: only && !another && parts.every(only.touches) ? String(only.id) : null,
    }
  })
}

/** How many changes of the draft a submitted version leaves out. Callers check permissions. */
export async function countLeftOut(
  event: EventHead,
  version: Pick<VersionHead, "id" | "draftRevision">,
): Promise<number> {
  const plan = version.draftRevision === event.draftRevision ? null : await frozenPlan(db(), event.id, version.id)
  if (!plan) return 0
  const pair = new PlanPair(plan, planFormat.freeze(await draftPlan(db(), event)))
  return groupParts(pair, findParts(pair)).length
}

/** `isSubmitted`: a version waits for its check or its publication. */
export type UnpublishedCount = { readonly count: number; readonly isSubmitted: boolean }

/** Milliseconds for which a count is kept. The clock alone can end a change, when its meeting is over. */
const FRESH = 60_000
const counts = new Recent<{ state: string; at: number; count: number }>(32)

/** A registration is no news to anybody, so it goes out with the next change and is not counted. */
async function countChanges(event: EventHead, published: Published, now: Date): Promise<number> {
  const { changes } = await loadPending(db(), event, published, now)
  const informed = changes.length > 0 ? await loadInformedNewcomerIds(db(), event, published.snapshot) : new Set()
  return changes.filter(({ parts }) => parts.some(({ kind, id }) => kind !== "person" || !informed.has(id))).length
}

/** How many changes of a published event wait for the review. Null when the actor may not see them. */
export async function countUnpublished(actor: Actor, eventId: string, now: Date): Promise<UnpublishedCount | null> {
  const access = await eventFor(actor, eventId)
  if (!access || !mayReadVersions(actor)) return null
  const { event } = access
  const state = await stateOf(event)
  let known = counts.get(eventId)
  if (known?.state !== state || Math.abs(now.getTime() - known.at) > FRESH) {
    const published = (await isArchived(eventId, db())) ? null : await latestPublished(db(), eventId)
    const count = published ? await countChanges(event, published, now) : 0
    known = counts.set(eventId, { state, at: now.getTime(), count })
  }
  const where = { eventId, status: { in: OPEN } }
  return { count: known.count, isSubmitted: known.count > 0 && (await db().planVersion.count({ where })) > 0 }
}

/** The late changes that a version has published, whose pages say who has seen them and what to reprint. Callers check permissions. */
export async function loadPublishedRecords(versionId: string): Promise<{ id: string; subjectName: string }[]> {
  const version = await db().planVersion.findUnique({ where: { id: versionId }, select: { lateChangeIds: true } })
  const where = { id: { in: version?.lateChangeIds ?? [] } }
  return db().lateChange.findMany({ where, select: { id: true, subjectName: true }, orderBy: { id: "asc" } })
}
