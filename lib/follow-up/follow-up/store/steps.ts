import { changedColumns, valuesIn } from "@/lib/core/undo-steps/rules/rows"
import type { RowChange } from "@/lib/core/undo-steps/schema/rows"
import type { RowSteps } from "@/lib/core/undo-steps/store/turn"
import { recordWebhooks } from "@/lib/core/webhooks/store/record"
import { accept, refuse } from "@/lib/kernel/outcome"
import { byId } from "@/lib/kernel/tables/rows"
import { mayReadFollowUp } from "../policy"
import { wholeItemsWhere } from "../queries/items"
import type { WholeItem } from "../schema/item"
import { type Books, ITEM_STEPS, openBooks } from "./books"
import { audiencesOf, deletionNotices, remindOfItems, removalNotices, tellAboutItems } from "./tell"

/** The days from which a row counts in the circular. */
const COUNTS_FROM = ["knownOn", "fromOn", "untilOn", "answeredOn"]

const isInCircular = (change: RowChange, { openFrom }: Books): boolean =>
  changedColumns(change, ITEM_STEPS)
    .filter((column) => COUNTS_FROM.includes(column))
    .flatMap((column) => [change.was?.[column], change.becomes?.[column]])
    .some((day) => typeof day === "string" && day < openFrom)

/** Tells of the items and steps that have gone, and announces the newest that have come back. Nobody has heard of an import. */
async function tellAgain(books: Books, before: readonly WholeItem[], after: readonly WholeItem[]): Promise<void> {
  const { tx, today, now } = books
  const earlier = byId(before)
  const present = byId(after)
  const lacking = (item: WholeItem, other?: WholeItem) =>
    item.steps.filter(({ id, imported }) => !imported && !other?.steps.some((step) => step.id === id))
  const audienceOf = await audiencesOf(books, before)
  const notices = before.flatMap((item) => {
    const left = present.get(item.id)
    const gone = lacking(item, left)
    if (left) return gone.flatMap((step) => removalNotices(item, step, left, audienceOf(item)))
    return gone.length > 0 ? deletionNotices(item, audienceOf(item), today) : []
  })
  await tellAboutItems(books, notices)
  const back = after.flatMap((item) =>
    lacking(item, earlier.get(item.id))
      .slice(-1)
      .map(({ id, kind }) => ({ id, kind, itemId: item.id })),
  )
  await tx.followUpStep.updateMany({ where: { id: { in: back.map(({ id }) => id) } }, data: { announced: false } })
  await remindOfItems(books, { id: { in: back.map(({ itemId }) => itemId) } })
  const closed = back.filter(({ kind }) => kind === "close")
  await recordWebhooks(
    tx,
    closed.map(({ itemId }) => ({ kind: "item.closed", data: { followUpItemId: itemId } })),
    now,
  )
}

/** Who may do what differs from item to item, so everybody takes back only their own steps. What a circular has counted stays. */
export const rowSteps: RowSteps = {
  rules: ITEM_STEPS,
  of: "office",
  reach: (actor) => (mayReadFollowUp(actor) ? "shown" : "none"),
  async turn({ tx, actor, now }, reverse, made) {
    const books = await openBooks(tx, actor, now)
    if (made.some((change) => isInCircular(change, books))) return refuse({ code: "item_in_circular" })
    const touched = { id: { in: valuesIn(made, "FollowUpItem", "id") } }
    const before = await wholeItemsWhere(tx, touched)
    const reversed = await reverse()
    if (!reversed.ok) return reversed
    return accept(await tellAgain(books, before, await wholeItemsWhere(tx, touched)))
  },
}
