// A late change as its user makes it: the form, and then the review that the form opens.

import { eventFor } from "@/lib/core/events/queries/access"
import { settlingRooms } from "@/lib/core/holds/store/transaction"
import { accept } from "@/lib/kernel/outcome"
import { db } from "@/lib/platform/db"
import { latestPublished } from "@/lib/session/itineraries/queries/versions"
import { editPlan, tryEdit } from "@/lib/workflows/editing/store/edit-plan"
import { loadChangeForm } from "@/lib/workflows/late-change/queries/form"
import { type ChangeInput, isOfTimeOrRoom } from "@/lib/workflows/late-change/schema"
import { recordFormat } from "@/lib/workflows/late-change/schema/record"
import { reportChange } from "@/lib/workflows/late-change/store/report"
import { undoChange } from "@/lib/workflows/late-change/store/undo"
import { listChanges } from "@/lib/workflows/review/queries/changes"
import { loadPending } from "@/lib/workflows/review/queries/pending"
import { heldAtFirst, offerOf } from "@/lib/workflows/review/rules/offers"
import { keyOf, previewInput } from "@/lib/workflows/review/schema"
import { previewReview, tryVersion } from "@/lib/workflows/review/store/preview"
import { proposeVersion, publishDraft } from "@/lib/workflows/review/store/submit"
import { goesOutUnchecked } from "@/lib/workflows/small-meetings/queries/meeting"
import { namesConcernedBy } from "@/tests/store/workflows/late-change/concerned"

const decisionsOf = (changeId: string, { seats = {}, answers = {} }) => ({
  [keyOf("record", changeId)]: { seats, answers },
})

/** What the form shows of this change before it is saved. */
export function formFor(actor, input: ChangeInput, now: Date) {
  const { happened } = input
  const absence =
    happened.what === "leave" || happened.what === "substitute" ? { ...happened, answers: input.answers } : undefined
  const entered = { who: happened.who, absence, moves: isOfTimeOrRoom(happened.what) ? input : undefined }
  return loadChangeForm(actor, input.eventId, entered, now)
}

/**
 * What the form and the review show of a change, which is rolled back. `lines.answers` has the form's offers and what followed at
 * once too. `lines.told`: whom the version tells.
 */
export async function tryChange(actor, input: ChangeInput, now: Date) {
  const { eventId } = input
  const form = await formFor(actor, input, now)
  const tried = await tryEdit(
    { actor, now },
    () => reportChange(actor, input, now),
    async (tx) => async () => {
      const row = await tx.lateChange.findFirstOrThrow({ where: { eventId }, orderBy: { id: "desc" } })
      const record = recordFormat.open(row.record)
      const { event } = await eventFor(actor, eventId, tx)
      const published = await latestPublished(tx, eventId)
      if (!published)
        return { subject: record.subject, lines: { ...record, told: { count: 0, names: [] } }, review: null }
      const { changes } = await loadPending(tx, event, published, now)
      const held = heldAtFirst(changes.map(offerOf), row.id)
      const asked = previewInput.parse({ eventId, held, decisions: decisionsOf(row.id, input) })
      let outcome: Awaited<ReturnType<typeof tryVersion>>
      await settlingRooms(tx, async () => {
        outcome = await tryVersion({ tx, actor, event, now }, asked, "zh-CN")
      })
      if (!outcome.ok) throw new Error(`refused: ${JSON.stringify(outcome.refusal)}`)
      const review = outcome.value
      const own = review.followUps.find(({ key }) => key === keyOf("record", row.id))
      const version = await tx.planVersion.findFirst({ where: { eventId, number: published.number + 1 } })
      const names = version ? await namesConcernedBy({ id: version.id }, tx) : []
      const arranged = recordFormat.open((await tx.lateChange.findUniqueOrThrow({ where: { id: row.id } })).record)
      const offers = form.moves?.offers.lines.length ? [form.moves.offers] : []
      const lines = {
        meetings: arranged.meetings,
        places: form.moves?.places ?? [],
        seats: own?.seats ?? [],
        halls: own?.halls ?? [],
        answers: [...offers, ...(own?.answers ?? []), ...arranged.answers.filter(({ atOnce }) => atOnce)],
        told: { count: names.length, names },
      }
      return { subject: record.subject, lines, review }
    },
  )
  if (!tried.ok) throw new Error(`refused: ${JSON.stringify(tried.refusal)}`)
  return { ...form.absence, ...tried.value }
}

/** Opens the review for a late change, and publishes or submits what it shows. `ahead`: why it is published before its check. */
export async function reviewChange(actor, { eventId, changeId, ahead = "", ...chosen }, now: Date) {
  const { event } = await eventFor(actor, eventId)
  const held = heldAtFirst(await listChanges(event, now, "zh-CN"), changeId)
  const choices = { held, decisions: decisionsOf(changeId, chosen), compared: null }
  const preview = await previewReview(actor, previewInput.parse({ eventId, ...choices }), now, "zh-CN")
  if (!preview.ok) return preview
  const review = { ...choices, shown: preview.value.shown }
  if (ahead === "" && !(await goesOutUnchecked(actor, event))) {
    const proposed = await proposeVersion(actor, eventId, "", now, undefined, review)
    return proposed.ok
      ? accept({ eventId, changeId, ...proposed.value })
      : { ...proposed, changeId, blockers: preview.value.blockers }
  }
  const number = (await latestPublished(db(), eventId)).number + 1
  const draft = { eventId, draftRevision: event.draftRevision, number, answerBy: null }
  const published = await publishDraft(actor, { ...draft, review, ahead }, now)
  if (!published.ok) return { ...published, changeId, blockers: preview.value.blockers }
  const { id: versionId } = await db().planVersion.findFirstOrThrow({ where: { eventId, number } })
  return accept({ eventId, changeId, versionId })
}

/** Saves the form, and then publishes or submits in the review, unless `publish` is false. */
export async function makeChange(actor, { publish = true, ahead = "", ...input }, now: Date) {
  const saved = await editPlan(reportChange)(actor, input as ChangeInput, now)
  if (!saved.ok) return saved
  const { eventId, changeId, isPublished } = saved.value
  if (!isPublished || !publish) return accept({ eventId, changeId, versionId: null })
  return reviewChange(actor, { ...input, eventId, changeId, ahead }, now)
}

/** Undoes a late change, and then publishes or submits in the review that opens. */
export async function undoAndReview(actor, { eventId, changeId }, now: Date) {
  const undone = await editPlan(undoChange)(actor, { eventId, changeId }, now)
  if (!undone.ok) return undone
  if (!undone.value.needsReview) return accept({ eventId, changeId, versionId: null })
  return reviewChange(actor, { eventId, changeId }, now)
}

/** `makeChange`. Where the proposed seats cannot be published, the user chooses to seat everybody anew. */
export async function makeChangeOrReseat(actor, input, now: Date) {
  const made = await makeChange(actor, input, now)
  if (made.ok || made.refusal.code !== "not_ready") return made
  const plans = await db().seatingPlan.findMany({ where: { eventId: input.eventId } })
  const seats = Object.fromEntries(plans.map(({ meetingId }) => [meetingId, "reseat"]))
  return reviewChange(actor, { ...input, changeId: made.changeId, seats }, now)
}
