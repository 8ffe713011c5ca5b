import type { Actor } from "@/lib/kernel/actor"
import { pick } from "@/lib/kernel/pick"
import { isSame } from "@/lib/kernel/same"
import type { Tx } from "@/lib/platform/db"
import { whoIs, wholeItemsWhere } from "../queries/items"
import { hasHadDue } from "../rules/corrections"
import { follows } from "../rules/moves"
import { ITEM_LIMITS } from "../schema/inputs"
import type { Item } from "../schema/item"
import { auditItem, type Books, latest, openBooks } from "./books"
import { correctDates } from "./corrections"
import { writeHelpers } from "./parts"
import { audiencesOf, type Notice, noticeAbout, tellAboutItems } from "./tell"

/** What the corrected source of an item says now. Null: it has the item no longer. */
export type Reworded = {
  readonly itemId: string
  readonly words: Pick<Item, "title" | "demand"> | null
  readonly due?: string
  /** The helping units that the source named, and those that it names now. */
  readonly helpers?: Readonly<Record<"were" | "are", readonly string[]>>
}

/** Brings in the units that a source has come to name, and takes out those that it names no longer. The supervisor's own entries stay. */
async function changeHelpers(books: Books, item: Item, { were, are }: NonNullable<Reworded["helpers"]>): Promise<void> {
  const staying = item.helpers.filter(({ name }) => are.includes(name) || !were.includes(name))
  const coming = are.filter((unit) => !staying.some(({ name }) => name === unit))
  const helpers = [
    ...staying.map(({ name, personId, due }) => ({ unit: name, personId, due })),
    ...coming.map((unit) => ({ unit, personId: null, due: null })),
  ]
  await writeHelpers(books, item, helpers.slice(0, ITEM_LIMITS.helpers), latest(books.today, books.openFrom))
}

/**
 * Carries the correction of a source into its items, in the caller's transaction, and tells those who work on them or supervise them.
 * A deadline is corrected only where the actor could correct it in the ledger.
 * An item that was struck out stays for its supervisor to withdraw.
 */
export async function rewordItems(
  tx: Tx,
  actor: Actor,
  changes: readonly Reworded[],
  reason: string,
  now: Date,
): Promise<void> {
  if (changes.length === 0) return
  const books = await openBooks(tx, actor, now)
  const items = await wholeItemsWhere(tx, { id: { in: changes.map(({ itemId }) => itemId) } })
  const audienceOf = await audiencesOf(books, items)
  const who = await whoIs(tx, actor)
  const notices: Notice[] = []
  for (const item of items) {
    const { words, due: deadline, helpers: named } = changes.find(({ itemId }) => itemId === item.id) ?? {}
    const corrected =
      deadline && !hasHadDue(item, deadline) && follows(actor, who, item)
        ? await correctDates(books, item, { handedOn: "", deadline })
        : null
    const { due } = corrected?.ok ? corrected.value : item
    if (due === item.due && isSame(words, pick(item, ["title", "demand"]))) continue
    if (words) {
      await tx.followUpItem.update({
        where: { id: item.id },
        data: { ...words, changedAt: now, revision: { increment: 1 } },
      })
      if (named && item.endedOn === null) await changeHelpers(books, item, named)
      const change = {
        before: { title: item.title, dueAt: item.due, helping: [...(named?.were ?? [])] },
        after: { title: words.title, dueAt: due, helping: [...(named?.are ?? [])], reason },
      }
      await auditItem(books, "follow_up.change", { ...item, ...words }, change)
    }
    const { doers, helpers, supervisor } = audienceOf(item)
    const hearers = item.endedOn === null ? [...doers, ...helpers, ...supervisor] : []
    const news = words ? "mail.reworded" : "mail.struckOut"
    notices.push(...hearers.map((to) => noticeAbout({ ...item, ...words, due }, to, ({ t }) => [t(news, { reason })])))
  }
  await tellAboutItems(books, notices)
}
