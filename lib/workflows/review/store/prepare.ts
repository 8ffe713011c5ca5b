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
import { blockersOf, changedMeetings, earlierBlockers, isLate } from "../rules/blockers"
import { PlanPair } from "../rules/compare"
import { heldParts } from "../rules/dependencies"
import { withoutHeld } from "../rules/hold-back"
import { heldAfterReplies, keysOfPart, listDecisions, listStage } from "../rules/shown"
import { type FollowUp, keyOf, type Part, type ReviewChoices, type Shown } from "../schema"
import { followUp } from "./follow-up"

export type Prepared = {
  /** With the revision that the follow-ups have left. */
  readonly event: EventHead
  readonly proposal: Omit<Proposal, "note">
  readonly followUps: readonly FollowUp[]
  readonly blockers: readonly JudgedFinding[]
  /** The titles of the meetings whose new seats cannot go out without the edits of their charts that are held back. */
  readonly tangled: readonly string[]
  /** What its preview shows. A version that is submitted already has none. */
  readonly contents?: Omit<Shown, "recipients">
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
  const noChanges = { published: 0, included: [], held: [], decisions: [], consequences: "" }
  const contents = { ...noChanges, draftRevision, stage: listStage(snapshot), isBlocked: blockers.length > 0 }
  return accept({ event, proposal, followUps: [], blockers, tangled: [], contents })
}

/**
 * Writes what follows from the changes that are not held back, and puts the next version together. Previewing, submitting and
 * publishing all begin here. The transaction is a `ledgerTransaction` that has locked the event for somebody who runs it.
 * `beforeReplies`: the preview that is being confirmed, if attendees have replied since.
 */
export async function prepareVersion(
  writing: Writing,
  choices: ReviewChoices,
  beforeReplies?: Shown,
): Promise<Outcome<Prepared>> {
  const { tx, actor, now } = writing
  const published = await latestPublished(tx, writing.event.id)
  if (!published) return prepareFirst(writing)
  const pending = await loadPending(tx, writing.event, published, now)
  if (pending.pair.is.meetings.length === 0) return refuse({ code: "nothing_to_publish" })
  const chosenKeys = heldParts(pending.changes, choices.held)
  const heldKeys = beforeReplies ? heldAfterReplies(pending, chosenKeys, beforeReplies) : chosenKeys
  const goesOut = ({ kind, id }: Part): boolean => !heldKeys.has(keyOf(kind, id))
  const parts = pending.changes.flatMap((change) => change.parts).filter(goesOut)
  if (!beforeReplies && heldKeys.size > 0 && parts.length === 0) return refuse({ code: "all_held_back" })
  // What follows is undone as a whole, by its record.
  keepNoSteps(tx)
  const followed = await followUp(writing, pending, parts, choices)
  if (!followed.ok) return followed
  const { followUps, marks, hasWritten } = followed.value
  const event = (hasWritten && (await eventFor(actor, writing.event.id, tx))?.event) || writing.event
  const plan = await readPlan(event, tx)
  const namesNobodyNew = plan.meetings.flatMap(namedIds).every((id) => pending.pair.people.is.has(id))
  const hasSameRoster = namesNobodyNew && parts.every(({ kind }) => kind !== "person")
  const read = { ...plan, ...(hasSameRoster && pending.read && { roster: pending.read.roster }) }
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
  const included = parts.flatMap((part) => keysOfPart(pending, part))
  const seen = new Set(beforeReplies?.included ?? included)
  const reviewed = pending.changes.filter((change) => change.parts.some(({ kind, id }) => seen.has(keyOf(kind, id))))
  const isAllLate = reviewed.length > 0 && reviewed.every(isLate)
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
    // The next review offers what replies have left, because nobody has chosen to hold it back.
    heldBack: [...(beforeReplies?.held ?? heldKeys)],
    coAuthorIds: [...new Set(authorIds)].filter((id) => id !== actorId(actor)),
  }
  // What has happened is held up neither by costs or meals, nor by problems that were there before it.
  const ofDraft = isAllLate
    ? arisen(
        earlierBlockers(records.map(({ record }) => record)),
        readinessOf(await draftFindings(event, tx, read)).blockers.filter((blocker) => blocker.meetingIds.length > 0),
      )
    : await loadBlockers(writing, event)
  const blockers = blockersOf(ofDraft, meetingIds, heldKeys)
  return accept({
    event,
    proposal,
    followUps,
    tangled,
    blockers,
    contents: {
      draftRevision: writing.event.draftRevision,
      published: published.number,
      included,
      held: [...heldKeys],
      decisions: listDecisions(followUps),
      stage: [],
      isBlocked: blockers.length + tangled.length > 0,
      consequences: fingerprint(JSON.stringify([included, marks])),
    },
  })
}
