import type { Writing } from "@/lib/core/contracts/change"
import { eventFor } from "@/lib/core/events/queries/access"
import type { EventHead } from "@/lib/core/events/schema"
import { readPlan } from "@/lib/core/meetings/queries/known-plan"
import { namedIds } from "@/lib/core/meetings/rules/link-people"
import { keepNoSteps } from "@/lib/core/undo-steps/store/record"
import { actorId } from "@/lib/kernel/actor"
import { fingerprint } from "@/lib/kernel/fingerprint"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { draftPlan } from "@/lib/session/itineraries/queries/draft-plan"
import { latestPublished } from "@/lib/session/itineraries/queries/versions"
import { planFormat } from "@/lib/session/itineraries/schema/plan"
import { arisen } from "@/lib/workflows/late-change/rules/problems"
import { unpublishedChanges } from "@/lib/workflows/publishing/queries/late-told"
import { touchesSoon } from "@/lib/workflows/publishing/rules/addressees"
import { readinessOf } from "@/lib/workflows/publishing/rules/readiness"
import type { Proposal } from "@/lib/workflows/publishing/store/propose"
import { draftFindings, findingStream, type JudgedFinding } from "@/lib/workflows/readiness/queries/stream"
import { loadLateCharts } from "../queries/late-charts"
import { loadPending } from "../queries/pending"
import { blockersOf, changedMeetings, earlierBlockers, includedParts, isLate } from "../rules/blockers"
import { PlanPair } from "../rules/compare"
import { heldParts } from "../rules/dependencies"
import { withoutHeld } from "../rules/hold-back"
import { type FollowUp, keyOf, type ReviewChoices } from "../schema"
import { followUp } from "./follow-up"

export type Prepared = {
  /** With the revision that the follow-ups have left. */
  readonly event: EventHead
  readonly proposal: Omit<Proposal, "note">
  readonly followUps: readonly FollowUp[]
  readonly blockers: readonly JudgedFinding[]
  /** The titles of the meetings whose new seats cannot go out without the edits of their charts that are held back. */
  readonly tangled: readonly string[]
  /** The ids of the persons whom the decisions have put on the list. They differ in each preview. */
  readonly enlistedIds: readonly string[]
  /** Identifies the draft, the changes and the decisions. */
  readonly mark: string
}

const loadBlockers = async ({ tx }: Writing, event: EventHead): Promise<JudgedFinding[]> =>
  readinessOf((await findingStream(event, tx)).findings).blockers

async function prepareFirst(writing: Writing): Promise<Outcome<Prepared>> {
  const { tx, event } = writing
  const snapshot = await draftPlan(tx, event)
  if (snapshot.meetings.length === 0) return refuse({ code: "nothing_to_publish" })
  const { draftRevision } = event
  const proposal = { snapshot, draftRevision, lateChangeIds: await unpublishedChanges(tx, event.id) }
  const blockers = await loadBlockers(writing, event)
  return accept({ event, proposal, followUps: [], blockers, tangled: [], enlistedIds: [], mark: String(draftRevision) })
}

/**
 * Writes what follows from the changes that are not held back, and puts the next version together. Previewing, submitting and
 * publishing all begin here. The transaction is a `ledgerTransaction` that has locked the event for somebody who runs it.
 */
export async function prepareVersion(writing: Writing, choices: ReviewChoices): Promise<Outcome<Prepared>> {
  const { tx, actor, now } = writing
  const published = await latestPublished(tx, writing.event.id)
  if (!published) return prepareFirst(writing)
  const pending = await loadPending(tx, writing.event, published, now)
  if (pending.pair.is.meetings.length === 0) return refuse({ code: "nothing_to_publish" })
  const heldKeys = heldParts(pending.changes, choices.held)
  const parts = includedParts(pending.changes, heldKeys)
  if (heldKeys.size > 0 && parts.length === 0) return refuse({ code: "all_held_back" })
  // What follows is undone as a whole, by its record.
  keepNoSteps(tx)
  const followed = await followUp(writing, pending, parts, choices)
  if (!followed.ok) return followed
  const { followUps, marks, hasWritten } = followed.value
  const event = (hasWritten && (await eventFor(actor, writing.event.id, tx))?.event) || writing.event
  const plan = await readPlan(event, tx)
  const newIds = plan.meetings.flatMap(namedIds).filter((id) => !pending.pair.people.is.has(id))
  const hasSameRoster = newIds.length === 0 && parts.every(({ kind }) => kind !== "person")
  const read = { ...plan, ...(hasSameRoster && pending.read && { roster: pending.read.roster }) }
  const enlisted = newIds.length > 0 ? (await read.roster()).participants.filter(({ id }) => newIds.includes(id)) : []
  const draft = hasWritten ? planFormat.freeze(await draftPlan(tx, event, read, pending.presence)) : null
  const whole = draft ? new PlanPair(published.snapshot, draft) : pending.pair
  const lateChangeIds = (await unpublishedChanges(tx, event.id)).filter((id) => !heldKeys.has(keyOf("record", id)))
  const { charts, tangled } = await loadLateCharts(writing, { pending, whole, heldKeys }, lateChangeIds, followUps)
  const snapshot = withoutHeld(whole, heldKeys, pending.presence, charts)
  const meetingIds = [
    ...new Set([
      ...changedMeetings(snapshot === whole.is ? whole : new PlanPair(published.snapshot, snapshot)),
      ...followed.value.meetingIds,
    ]),
  ]
  const records = pending.records.filter(({ id }) => lateChangeIds.includes(id))
  const authorIds = records.flatMap((change) => change.authorIds)
  const isAllLate = parts.length > 0 && pending.changes.every((change) => heldKeys.has(change.key) || isLate(change))
  const isReported = isAllLate && (records.length > 0 || parts.some(({ kind }) => kind === "return"))
  const proposal = {
    snapshot,
    lateChangeIds,
    // A version without some changes is still behind the draft.
    draftRevision: heldKeys.size > 0 ? published.draftRevision : event.draftRevision,
    meetingIds: heldKeys.size > 0 || isReported ? meetingIds : [],
    urgent:
      isReported ||
      (meetingIds.length > 0 && touchesSoon({ before: published.snapshot, after: snapshot }, meetingIds, now)),
    heldBack: [...heldKeys],
    coAuthorIds: [...new Set(authorIds)].filter((id) => id !== actorId(actor)),
  }
  const keys = parts.map(({ kind, id }) => keyOf(kind, id))
  // What has happened is held up neither by costs or meals, nor by problems that were there before it.
  const blockers = isAllLate
    ? arisen(
        earlierBlockers(records.map(({ record }) => record)),
        readinessOf(await draftFindings(event, tx, read)).blockers.filter((blocker) => blocker.meetingIds.length > 0),
      )
    : await loadBlockers(writing, event)
  return accept({
    event,
    proposal,
    followUps,
    tangled,
    enlistedIds: enlisted.map(({ personId }) => personId),
    blockers: blockersOf(blockers, meetingIds, heldKeys),
    mark: fingerprint(JSON.stringify([writing.event.draftRevision, published.number, keys, marks])),
  })
}
