import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { isSigner, speaksForUnit } from "../queries/access"
import { promisesOf, ratingIn } from "../rules/state"
import type { Handling, HandlingActor, Rated } from "../schema/handling"
import type { RatingInput, RowInput } from "../schema/inputs"
import { REPLY_LIMITS } from "../schema/kinds"
import { followPromise, followReply } from "./follow"
import { auditHandling, checkTexts, dayOfEntry, type OpenHandling, onHandling, reread } from "./open"
import { noteRated } from "./tell"

type Ratable = { rated: Rated; givenOn: string; promiseId: string | null }
type RatingColumns = Record<"attitude" | "result" | "ratingReason" | "ratedOn" | "ratingBy", string>

/** What can be rated, or have its rating changed: the latest reply, and the latest report on each promise. */
function ratable(handling: Handling, id: string): Ratable | undefined {
  const { replies, part } = handling
  if (part === "assisting") return undefined
  const reports = promisesOf(handling).flatMap((promise) =>
    promise.reports.slice(-1).map((rated) => ({ rated, givenOn: rated.reportedOn, promiseId: promise.id })),
  )
  const last = replies.slice(-1).map((rated) => ({ rated, givenOn: rated.answeredOn, promiseId: null }))
  return [...last, ...reports].find(({ rated }) => rated.id === id)
}

async function writeRating(
  open: OpenHandling,
  { rated, promiseId }: Ratable,
  data: RatingColumns,
): Promise<Outcome<null>> {
  const { attitude: _, ...ofReport } = data
  const where = { id: rated.id }
  if (promiseId) await open.tx.promiseReport.update({ where, data: ofReport })
  else await open.tx.suggestionReply.update({ where, data })
  const after = await reread(open)
  const reply = after.handling.replies.find(({ promise }) => promiseId && promise?.id === promiseId)
  const followed = reply?.promise
    ? await followPromise(after, reply.promise, reply.answeredOn)
    : await followReply(after)
  if (!followed.ok) return followed
  const { t } = open.words
  const before = rated.result && { result: t(`ratings.${rated.result}`) }
  await auditHandling(open, data.result ? "replies.rate" : "replies.unrate", {
    before,
    after: { unit: open.handling.unitName },
  })
  return accept(null)
}

/**
 * Takes the first signer's rating of a reply or of a report on a promise, by their link or from paper. 不满意 puts the unit back to
 * work. Refusals: rating_by_first_signer, rating_by_unit, reply_changed, rating_attitude_missing, rating_reason_missing, and those of open.ts.
 */
export const rate = (actor: HandlingActor, input: RatingInput, now: Date) =>
  onHandling<"rated" | "ratedAgain">(actor, "signer", input.assignmentId, now, async (open) => {
    const { tx, handling } = open
    const [first] = handling.item.signers
    if (isSigner(actor) && first?.personId !== actor.personId)
      return refuse({ code: "rating_by_first_signer", name: first?.name ?? "" })
    if (await speaksForUnit(actor, handling, tx)) return refuse({ code: "rating_by_unit", unit: handling.unitName })
    const found = ratable(handling, input.rowId)
    if (!found || (input.revision !== undefined && input.revision !== found.rated.revision))
      return refuse({ code: "reply_changed" })
    const { rated, givenOn, promiseId } = found
    const { result, reason } = input
    const attitude = promiseId ? null : (input.attitude ?? null)
    if (!promiseId && !attitude) return refuse({ code: "rating_attitude_missing", input: "attitude" })
    const isRejecting = ratingIn({ attitude, result }) === "dissatisfied"
    if (isRejecting && reason === "") return refuse({ code: "rating_reason_missing", input: "reason" })
    const checked = checkTexts({ reason: [reason, REPLY_LIMITS.reason] }, [])
    if (!checked.ok) return checked
    const done = accept(isRejecting ? ("ratedAgain" as const) : ("rated" as const))
    // The second handling runs from the first 不满意, however its reason is mended.
    const keepsDay = ratingIn(rated) === ratingIn({ attitude, result })
    const day = dayOfEntry(open, input.day, givenOn, keepsDay ? rated.ratedOn : undefined)
    if (!day.ok) return day
    if (
      rated.attitude === attitude &&
      rated.result === result &&
      rated.ratingReason === reason &&
      rated.ratedOn === day.value
    )
      return done
    const ratingBy = isSigner(actor) ? "" : actor.name
    const written = await writeRating(open, found, {
      attitude: attitude ?? "",
      result,
      ratingReason: reason,
      ratedOn: day.value,
      ratingBy,
    })
    if (!written.ok) return written
    await noteRated(open, promiseId ? "reported" : "replied")
    return done
  })

/** Removes a rating that was entered by mistake. Refusals: reply_changed, rating_by_unit. */
export const removeRating = (actor: HandlingActor, { assignmentId, rowId }: RowInput, now: Date) =>
  onHandling<null>(actor, "nobody", assignmentId, now, async (open) => {
    const { tx, handling } = open
    if (await speaksForUnit(actor, handling, tx)) return refuse({ code: "rating_by_unit", unit: handling.unitName })
    const found = ratable(handling, rowId)
    if (!found) return refuse({ code: "reply_changed" })
    if (found.rated.result === null) return accept(null)
    return writeRating(open, found, { attitude: "", result: "", ratingReason: "", ratedOn: "", ratingBy: "" })
  })
