import type { Writing } from "@/lib/core/contracts/change"
import { isEditedSince } from "@/lib/core/events/queries/edited-since"
import { isSmallMeeting } from "@/lib/core/events/schema"
import { admitChecker } from "@/lib/core/events/store/checker"
import { ledgerTransaction } from "@/lib/core/holds/store/transaction"
import { checkReplyDeadline } from "@/lib/core/notices/rules/reply-deadline"
import { collectAddressees } from "@/lib/core/notices/store/tell-people"
import { type Actor, actorId } from "@/lib/kernel/actor"
import { accept, type Outcome, type Refusal, refuse } from "@/lib/kernel/outcome"
import { collectConsequences } from "@/lib/platform/editing"
import { latestPublished } from "@/lib/session/itineraries/queries/versions"
import { lockEventToRun } from "@/lib/workflows/publishing/store/lock"
import { writeProposal } from "@/lib/workflows/publishing/store/propose"
import { type Published, publish } from "@/lib/workflows/publishing/store/publish"
import { checkerOfEvent, goesOutUnchecked } from "@/lib/workflows/small-meetings/queries/meeting"
import { differsOnlyByReplies, loadRecipients } from "../queries/recipients"
import { findVacatedRole } from "../rules/shown"
import { type PublishNowInput, type Recipients, type Reviewed, reviewChoices } from "../schema"
import { type Prepared, prepareVersion } from "./prepare"
import { readShown } from "./shown"

/** `recipients`: whom its preview counted. `hasReplies`: attendees have replied since. */
type Confirmed = Prepared & { readonly recipients?: Recipients; readonly hasReplies?: boolean }

function checkReady(prepared: Confirmed): Outcome<Confirmed> {
  const [title] = prepared.tangled
  if (title !== undefined) return refuse({ code: "chart_goes_along", title })
  const count = prepared.blockers.length
  return count > 0 ? refuse({ code: "not_ready", count }) : accept(prepared)
}

/**
 * Refuses a version with open problems, and one that is not what its review showed. Replies since the preview may change who sits
 * where and who is told, but no decision. A problem that they cause counts as if they had come just after the press.
 * Only a first version has no later review for a chair or speaker who declines, so it is refused with `role_vacated`.
 */
async function prepareReviewed(writing: Writing, review: Reviewed | undefined): Promise<Outcome<Confirmed>> {
  const { tx, event } = writing
  if (!review) {
    const whole = await prepareVersion(writing, reviewChoices.parse({}))
    return whole.ok ? checkReady(whole.value) : whole
  }
  const shown = readShown(event.id, review.shown)
  if (shown && (await isEditedSince(tx, event.id, shown.draftRevision))) return refuse({ code: "draft_changed" })
  // The review has listed them, so nobody is asked again.
  collectConsequences(tx)
  const hasReplies = shown !== null && shown.draftRevision !== event.draftRevision
  const prepared = await prepareVersion(writing, review, hasReplies ? shown : undefined)
  if (!prepared.ok) return prepared
  if (!shown) return refuse({ code: "draft_changed" })
  const { contents, blockers, proposal } = prepared.value
  const isAsShown =
    contents?.published === shown.published &&
    contents.decisions.every((decision) => shown.decisions.includes(decision)) &&
    (hasReplies || contents.consequences === shown.consequences)
  if (!isAsShown) return refuse({ code: "draft_changed" })
  const vacated = findVacatedRole(proposal.snapshot, shown)
  if (vacated) return refuse({ code: "role_vacated", ...vacated })
  const counted = hasReplies && !shown.isBlocked ? [] : blockers
  return checkReady({ ...prepared.value, blockers: counted, recipients: shown.recipients, hasReplies })
}

/**
 * 送审: freezes the next version for a second person's check, in place of an open proposal. Refuses `not_ready`, with their
 * number, while findings block publishing and are not waived.
 */
export const proposeVersion = (
  actor: Actor,
  eventId: string,
  note: string,
  now: Date,
  checkerId?: string,
  review?: Reviewed,
): Promise<Outcome<{ versionId: string }>> =>
  ledgerTransaction<{ versionId: string }, Refusal>(async (tx) => {
    const locked = await lockEventToRun(tx, actor, eventId)
    if (!locked.ok) return locked
    const prepared = await prepareReviewed({ tx, actor, event: locked.value.event, now }, review)
    if (!prepared.ok) return prepared
    const proposed = await writeProposal(tx, actor, prepared.value.event, { ...prepared.value.proposal, note }, now)
    // A single meeting has the checker of its body.
    const own = isSmallMeeting(locked.value.event) ? await checkerOfEvent(tx, eventId, actorId(actor)) : null
    if (own === "missing") return refuse({ code: "checker_missing" })
    const admitted = await admitChecker(tx, actor, eventId, own?.id ?? checkerId)
    return admitted.ok ? accept(proposed) : admitted
  })

/**
 * Publishes the next version in an event without a second person's check, or `ahead` of that check where the event allows it.
 * Refuses a draft that was edited after its page was loaded, anything else than the preview showed, and a second press of the button.
 */
export const publishDraft = (actor: Actor, input: PublishNowInput, now: Date): Promise<Outcome<Published>> =>
  ledgerTransaction<Published, Refusal>(async (tx) => {
    const { review, answerBy, ahead = "" } = input
    const locked = await lockEventToRun(tx, actor, input.eventId)
    if (!locked.ok) return locked
    const { event } = locked.value
    const number = (await latestPublished(tx, event.id))?.number ?? 0
    const isDirect = await goesOutUnchecked(actor, event, tx)
    const isAhead = !isDirect && ahead !== "" && event.settings.checkAfterwards && number > 0
    if (!isDirect && !isAhead) return refuse({ code: "check_comes_first" })
    if (await isEditedSince(tx, event.id, input.draftRevision)) return refuse({ code: "draft_changed" })
    if (number >= input.number) return refuse({ code: "already_published", number })
    const wrongDeadline = checkReplyDeadline(answerBy, now, event)
    if (wrongDeadline) return refuse(wrongDeadline)
    const addressees = collectAddressees(tx)
    const prepared = await prepareReviewed({ tx, actor, event, now }, review)
    if (!prepared.ok) return prepared
    const { proposal, recipients, hasReplies } = prepared.value
    const about = isAhead ? { note: ahead, urgent: true } : { note: "" }
    const { versionId } = await writeProposal(tx, actor, prepared.value.event, { ...proposal, ...about }, now)
    const published = await publish(tx, actor, prepared.value.event, versionId, now, answerBy)
    if (!recipients) return accept(published)
    const actual = await loadRecipients(tx, event.id, versionId, addressees)
    const isAsShown =
      actual.all === recipients.all ||
      (hasReplies && (await differsOnlyByReplies(tx, event.id, recipients, actual, addressees)))
    return isAsShown ? accept(published) : refuse({ code: "draft_changed" })
  })
