import { authorsOf, mayCheckVersion, mayRunEvent } from "@/lib/core/events/policy"
import { eventFor } from "@/lib/core/events/queries/access"
import type { EventHead } from "@/lib/core/events/schema"
import { stillListed } from "@/lib/core/people/rules/entry-kind"
import { type Actor, actorId } from "@/lib/kernel/actor"
import type { Consequences } from "@/lib/kernel/editing"
import { clock } from "@/lib/platform/clock"
import { db } from "@/lib/platform/db"
import { merged } from "@/lib/platform/editing"
import { mayReadVersions } from "@/lib/session/itineraries/policy"
import { draftPlan } from "@/lib/session/itineraries/queries/draft-plan"
import { frozenPlan, publishedPlan, type VersionHead, versionHeads } from "@/lib/session/itineraries/queries/versions"
import { diffSnapshots } from "@/lib/session/itineraries/rules/diff"
import type { Change } from "@/lib/session/itineraries/schema"
import { findingStream, type JudgedFinding } from "@/lib/workflows/readiness/queries/stream"
import type { VersionStep } from "../rules/addressees"
import { type Readiness, readinessOf } from "../rules/readiness"
import { countOthersToTell, loadToldIds, stepOf } from "./addressees"
import { unpublishedChanges } from "./late-told"
import { regroupedIn, whatWillFollow } from "./regrouped"
import { loadRemovedPeople } from "./removed"

type PersonChange = { participationId: string; name: string; groupName: string; changes: Change[] }

export type Comparison = {
  from: number | null
  /** The compared version; null = the draft or an open proposal. */
  to: number | null
  people: PersonChange[]
  /** The number of people in the newer plan. */
  listed: number
}

export type PublishPageData = {
  event: EventHead
  mayRun: boolean
  /** Whether the actor may check the open proposal (never their own). */
  mayCheck: boolean
  readiness: Readiness<JudgedFinding>
  /** A version that is proposed or checked, but not published. */
  open: VersionHead | null
  published: VersionHead | null
  history: VersionHead[]
  /**
   * The changes publishing would bring: the open proposal, or else the draft, compared with the latest published
   * version.
   */
  next: Comparison
  /** How many people get a message or a line when that is published. */
  toTell: number
  /** What follows other delegations when that is published. */
  follows: Consequences["parts"]
  /** Seats of single meetings that are on their own way: approving them publishes them. */
  releases: { meetingId: string; title: string; status: "SUBMITTED" | "CHECKED"; author: string; at: Date }[]
}

/** The data of the page 发布; null when the actor may not see the event. */
export async function publishPageData(actor: Actor, eventId: string): Promise<PublishPageData | null> {
  const access = await eventFor(actor, eventId)
  if (!access || !mayReadVersions(actor)) return null
  const { event, membership } = access
  const history = await versionHeads(db(), eventId)
  const open = history.find((version) => version.status === "PROPOSED" || version.status === "CHECKED") ?? null
  const published = history.reduce<VersionHead | null>(
    (newest, version) => ((version.number ?? 0) > (newest?.number ?? 0) ? version : newest),
    null,
  )
  const draft = await draftPlan(db(), event)
  const before = published && (await frozenPlan(db(), eventId, published.id))
  const after = (open && (await frozenPlan(db(), eventId, open.id))) ?? draft
  const proposal =
    open && (await db().planVersion.findUnique({ where: { id: open.id }, select: { lateChangeIds: true } }))
  const changeIds = proposal?.lateChangeIds ?? (await unpublishedChanges(db(), eventId))
  const regrouped = before ? await regroupedIn(db(), event, { before, after, changeIds }, clock.now()) : []
  const reading = { tx: db(), event, now: clock.now() }
  const following = await whatWillFollow(reading, regrouped)
  const step = await stepOf(reading, { before, after, changeIds, following: following.told })
  const madeBy = open ? [open.authorId, actorId(actor)] : [actorId(actor)]
  const toldIds = await loadToldIds(reading, step, madeBy)
  const others = await countOthersToTell(reading, step, toldIds, madeBy)
  const removed = before ? await loadRemovedPeople(reading, before, after) : []
  return {
    event,
    mayRun: mayRunEvent(actor, membership),
    mayCheck: open !== null && mayCheckVersion(actor, membership, authorsOf(open)),
    readiness: readinessOf((await findingStream(event)).findings),
    open,
    published,
    history,
    next: compare(step, published?.number ?? null, null),
    toTell: toldIds.size + others + removed.filter(({ route }) => route.length > 0).length,
    follows: merged(following.parts),
    releases: await openReleases(eventId),
  }
}

async function openReleases(eventId: string): Promise<PublishPageData["releases"]> {
  const rows = await db().seatingRelease.findMany({
    where: { status: { in: ["SUBMITTED", "CHECKED"] }, plan: { eventId } },
    select: {
      status: true,
      authorName: true,
      submittedAt: true,
      plan: { select: { meeting: { select: { id: true, title: true } } } },
    },
    orderBy: { submittedAt: "asc" },
  })
  return rows.map(({ status, authorName: author, submittedAt: at, plan: { meeting } }) => ({
    meetingId: meeting.id,
    title: meeting.title,
    author,
    at,
    status: status === "CHECKED" ? "CHECKED" : "SUBMITTED",
  }))
}

/** The differences between two published versions; null when the actor may not see one of them. */
export async function compareVersions(
  actor: Actor,
  eventId: string,
  from: number,
  to: number,
): Promise<Comparison | null> {
  const access = await eventFor(actor, eventId)
  if (!access || !mayReadVersions(actor)) return null
  const before = await publishedPlan(db(), eventId, from)
  const after = await publishedPlan(db(), eventId, to)
  return before && after && compare({ before, after, changes: diffSnapshots(before, after) }, from, to)
}

function compare(
  { before, after, changes: differences }: VersionStep,
  from: number | null,
  to: number | null,
): Comparison {
  const listed = stillListed(after.people).length
  if (!before) return { from, to, people: [], listed }
  const known = new Map([...before.people, ...after.people].map((person) => [person.id, person]))
  const order = new Map([...after.people, ...before.people].reverse().map((person, index) => [person.id, -index]))
  const people = [...differences].map(([participationId, changes]) => {
    const person = known.get(participationId)
    return { participationId, name: person?.name ?? "", groupName: person?.groupName ?? "", changes: [...changes] }
  })
  people.sort((a, b) => (order.get(a.participationId) ?? 0) - (order.get(b.participationId) ?? 0))
  return { from, to, people, listed }
}
