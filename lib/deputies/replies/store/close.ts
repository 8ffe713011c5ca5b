import type { z } from "zod"
import { atDesk } from "@/lib/deputies/suggestions/queries/desk"
import { whoIs, wholeItemsWhere } from "@/lib/follow-up/follow-up/queries/items"
import { follows } from "@/lib/follow-up/follow-up/rules/moves"
import { openBooks, settleItem } from "@/lib/follow-up/follow-up/store/books"
import { stepIn } from "@/lib/follow-up/follow-up/store/step"
import { audiencesOf, removalNotices, tellAboutItems } from "@/lib/follow-up/follow-up/store/tell"
import { type Actor, actorId } from "@/lib/kernel/actor"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { inTransaction } from "@/lib/platform/db"
import { handlingsWhere } from "../queries/handlings"
import { isClosableBy, leftToClose, unratedIn } from "../rules/closing"
import { isClosed, isReplying } from "../rules/state"
import type { closeInput, partInput } from "../schema/inputs"
import { followPromises } from "./follow"
import { auditHandling, beginWrite, type OpenHandling, onHandling } from "./open"

/** Closes the follow-up items of a part and of its promises, and with those of a lead unit the opinions that it was given. */
async function writeClosing(open: OpenHandling): Promise<Outcome<null>> {
  const { tx, actor, now, handling } = open
  // Stored data may still have the item of a replaced promise at work.
  const followed = await followPromises(open)
  if (!followed.ok) return followed
  const assisting = await handlingsWhere(tx, { suggestionId: handling.item.id, part: "assisting" })
  const opinions = assisting.flatMap(leftToClose).filter(({ supervisorId }) => supervisorId === actorId(actor))
  for (const { id } of [...leftToClose(handling), ...opinions]) {
    const closed = await stepIn(tx, actor, id, { kind: "close" }, now)
    if (!closed.ok)
      return closed.refusal.code === "item_supervisor_closes"
        ? refuse({ ...closed.refusal, code: "handling_supervisor_closes" })
        : closed
  }
  await auditHandling(open, unratedIn(handling) ? "replies.close_unrated" : "replies.close", {
    after: { unit: handling.unitName },
  })
  return accept(null)
}

/** 办结, by the supervisor. What is not rated must be named. Refusals: reply_changed, handling_unrated, handling_supervisor_closes. */
export const closePart = (actor: Actor, input: z.output<typeof closeInput>, now: Date) =>
  onHandling<null>(actor, "nobody", input.assignmentId, now, async (open) => {
    const { handling } = open
    if (isClosed(handling)) return accept(null)
    if (!isReplying(handling) || leftToClose(handling).length === 0) return refuse({ code: "reply_changed" })
    const unrated = unratedIn(handling)
    if (unrated && unrated.id !== input.unrated) return refuse({ code: "handling_unrated", input: "unrated" })
    return writeClosing(open)
  })

/** Closes, as their supervisor, a year's parts in which the deputy has accepted everything. Refusals: not_allowed, and follow-up's. */
export const closeAccepted = (actor: Actor, { year }: { year: number }, now: Date) =>
  inTransaction<Outcome<number>>(async (tx) => {
    if (!(await atDesk(actor, tx))) return refuse({ code: "not_allowed" })
    const write = await beginWrite(tx, actor, now)
    const all = await handlingsWhere(tx, { suggestion: { intake: { year } } })
    const closable = all.filter((handling) => isClosableBy(handling, actorId(actor)))
    for (const handling of closable) {
      const closed = await writeClosing({ ...write, handling })
      if (!closed.ok) return closed
    }
    return accept(closable.length)
  })

/** Takes the closing of a part back, so that its days stay as they were. Refusals: not_allowed, handling_in_circular. */
export const reopenPart = (actor: Actor, { assignmentId }: z.output<typeof partInput>, now: Date) =>
  onHandling<null>(actor, "nobody", assignmentId, now, async (open) => {
    const { tx, handling } = open
    const books = await openBooks(tx, actor, now)
    const who = await whoIs(tx, actor)
    const items = await wholeItemsWhere(tx, { id: { in: handling.followed.map(({ id }) => id) }, state: "closed" })
    if (items.length === 0) return accept(null)
    const audienceOf = await audiencesOf(books, items)
    for (const item of items) {
      const closing = item.steps.findLast(({ kind }) => kind === "close")
      if (!closing || !follows(actor, who, item)) return refuse({ code: "not_allowed" })
      if (await tx.followUpCircular.count({ where: { countsSuggestions: true, day: { gte: closing.knownOn } } }))
        return refuse({ code: "handling_in_circular" })
      const since = item.steps.slice(item.steps.indexOf(closing))
      await tx.followUpStep.deleteMany({ where: { id: { in: since.map(({ id }) => id) } } })
      const after = { ...item, ...(await settleItem(books, item.id)) }
      await tellAboutItems(books, removalNotices(item, closing, after, audienceOf(item)))
    }
    await auditHandling(open, "replies.reopen", { before: { unit: handling.unitName } })
    return accept(null)
  })
