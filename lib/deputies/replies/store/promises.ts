import type { z } from "zod"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { newId } from "@/lib/platform/new-id"
import { mergedParts } from "../queries/handlings"
import { keptOn, promisesOf } from "../rules/state"
import type { HandlingActor, ReplyPromise } from "../schema/handling"
import type { carryInput, RowInput, reportInput } from "../schema/inputs"
import { REPLY_LIMITS } from "../schema/kinds"
import { correctDeadline, extendTo, followPromise } from "./follow"
import { auditHandling, checkTexts, dayOfEntry, type OpenHandling, onHandling, reread } from "./open"
import { tellAbout } from "./tell"

/** Follows a promise as it stands after a change. */
async function followChange(open: OpenHandling, promiseId: string, progress = false): Promise<Outcome<unknown>> {
  const after = await reread(open)
  const reply = after.handling.replies.find(({ promise }) => promise?.id === promiseId)
  return reply?.promise ? followPromise(after, reply.promise, reply.answeredOn, progress) : accept(null)
}

type ReportInput = z.output<typeof reportInput>

/** Stores a report on the promise of one part, and tells its signers. */
async function writeReport(open: OpenHandling, input: ReportInput): Promise<Outcome<unknown>> {
  const { tx, handling } = open
  const { rowId: id, promiseId, text } = input
  const reply = handling.replies.find(({ promise }) => promise?.id === promiseId)
  if (!reply?.promise || reply.promise.isReplaced) return refuse({ code: "reply_changed" })
  const { reports } = reply.promise
  const known = reports.find((report) => report.id === id)
  const isKept = input.progress === "kept"
  const round = known?.round ?? reports.length + 1
  const day = dayOfEntry(open, input.day, reports[round - 2]?.reportedOn ?? reply.answeredOn, known?.reportedOn)
  if (!day.ok) return day
  if (known?.text === text && known.isKept === isKept && known.reportedOn === day.value) return accept(null)
  if (known?.result) return refuse({ code: "reply_rated" })
  if (known?.revision !== input.revision || round < reports.length) return refuse({ code: "reply_changed" })
  if (!known && keptOn(reply.promise)) return refuse({ code: "promise_kept" })
  const checked = checkTexts({ text: [text, REPLY_LIMITS.text] }, ["text"])
  if (!checked.ok) return checked
  const data = { text, isKept, reportedOn: day.value }
  const { count } = known
    ? await tx.promiseReport.updateMany({ where: { id }, data: { ...data, revision: { increment: 1 } } })
    : await tx.promiseReport.createMany({ data: { ...data, id, promiseId, round }, skipDuplicates: true })
  if (count === 0) return refuse({ code: "reply_changed" })
  const followed = await followChange(open, promiseId, !known)
  if (!followed.ok) return followed
  await auditHandling(open, "replies.report", { after: { unit: handling.unitName } })
  await tellAbout(open, "reported")
  return accept(null)
}

/**
 * Takes a unit's report on a promise, or a correction of its latest while that is not rated. The same promise to merged items gets it
 * too, and a different one that is ticked. A correction reaches the copies that are not rated.
 * Refusals: reply_changed, reply_rated, promise_kept, and those of open.ts.
 */
export const reportOnPromise = (actor: HandlingActor, input: ReportInput, now: Date) =>
  onHandling<"reported">(actor, "unit", input.assignmentId, now, async (open) => {
    const promise = promisesOf(open.handling).find(({ id }) => id === input.promiseId)
    const known = promise?.reports.find(({ id }) => id === input.rowId)
    const written = await writeReport(open, input)
    if (!written.ok) return written
    for (const handling of await mergedParts(open.tx, open.handling)) {
      for (const other of promisesOf(handling)) {
        const isSame = other.text === promise?.text
        const copy = known && other.reports.at(-1)
        const isReached = known
          ? copy?.result === null && copy.text === known.text && (isSame || copy.reportedOn === known.reportedOn)
          : !keptOn(other) && (isSame || input.alsoFor[other.id])
        if (!isReached) continue
        const own = { ...input, promiseId: other.id, rowId: copy?.id ?? newId(), revision: copy?.revision }
        const copied = await writeReport({ ...open, handling }, own)
        if (!copied.ok) return copied
      }
    }
    return accept("reported" as const)
  })

/** Removes the latest report on a promise, which was entered by mistake. Refusals: reply_changed, reply_rated. */
export const removeReport = (actor: HandlingActor, { assignmentId, rowId }: RowInput, now: Date) =>
  onHandling<null>(actor, "nobody", assignmentId, now, async (open) => {
    const promise = promisesOf(open.handling).find(({ reports }) => reports.at(-1)?.id === rowId)
    if (!promise) return refuse({ code: "reply_changed" })
    if (promise.reports.at(-1)?.result) return refuse({ code: "reply_rated" })
    await open.tx.promiseReport.delete({ where: { id: rowId } })
    const followed = await followChange(open, promise.id)
    if (!followed.ok) return followed
    await auditHandling(open, "replies.report_remove", { before: { unit: open.handling.unitName } })
    return accept(null)
  })

type CarryInput = z.output<typeof carryInput>

/** Carries the promise of one part. */
async function writeCarry(open: OpenHandling, promise: ReplyPromise, input: CarryInput): Promise<Outcome<null>> {
  const { tx, handling, words } = open
  const carriedTo = input.year > handling.item.year ? input.year : null
  const dueOn = carriedTo ? input.dueOn : promise.promisedBy
  if (promise.carriedTo === carriedTo && promise.dueOn === dueOn) return accept(null)
  if (keptOn(promise)) return refuse({ code: "promise_kept" })
  const earliest = [`${carriedTo}-01-01`, promise.promisedBy].sort().at(-1) ?? ""
  if (carriedTo && dueOn < earliest) return refuse({ code: "carry_day_wrong", input: "dueOn", earliest })
  const checked = checkTexts({ reason: [input.reason, REPLY_LIMITS.reason] }, carriedTo ? ["reason"] : [])
  if (!checked.ok) return checked
  await tx.replyPromise.update({ where: { id: promise.id }, data: { carriedTo } })
  const text = words.t("follow.carried", { year: String(input.year), reason: input.reason })
  if (dueOn < promise.dueOn) await correctDeadline(open, promise.followUpId, dueOn, words.t("follow.promiseCorrected"))
  const extended = await extendTo(open, promise.followUpId, dueOn, text)
  if (!extended.ok) return extended
  await auditHandling(open, "replies.carry", { before: { dueAt: promise.dueOn }, after: { dueAt: dueOn } })
  return accept(null)
}

/**
 * 结转: carries an open promise into a later year, with a new deadline as an extension. The item's own year takes that back. The same
 * promise to merged items goes along. Refusals: reply_changed, promise_kept, carry_day_wrong, and those of `checkTexts`.
 */
export const carryPromise = (actor: HandlingActor, input: CarryInput, now: Date) =>
  onHandling<null>(actor, "nobody", input.assignmentId, now, async (open) => {
    const promise = promisesOf(open.handling).find(({ id }) => id === input.rowId)
    if (!promise) return refuse({ code: "reply_changed" })
    const written = await writeCarry(open, promise, input)
    if (!written.ok) return written
    for (const handling of await mergedParts(open.tx, open.handling)) {
      const same = promisesOf(handling).find(({ text }) => text === promise.text)
      if (!same || keptOn(same)) continue
      const copied = await writeCarry({ ...open, handling }, same, input)
      if (!copied.ok) return copied
    }
    return accept(null)
  })
