import { type AuditRecord, writeAudits } from "@/lib/core/audit/store"
import { withdrawAbout } from "@/lib/core/notices/store/withdraw"
import type { Prisma } from "@/lib/generated/prisma/client"
import type { Actor } from "@/lib/kernel/actor"
import { type Outcome, refuse } from "@/lib/kernel/outcome"
import { inTransaction, type Tx } from "@/lib/platform/db"
import { atDesk } from "../queries/desk"
import { AT_DESK } from "../queries/filters"
import { lockItems } from "../queries/items"
import { isOpenToSign } from "../rules/signers"
import type { Item, ItemState } from "../schema/item"
import { ITEM_STATES } from "../schema/item"
import { aboutState, endCallsToSign } from "./tell"

/** One write, with who makes it and when. */
export type Writing = { readonly tx: Tx; readonly actor: Actor; readonly now: Date }

export const lockDesk = (tx: Tx): Promise<number> =>
  tx.$executeRaw`SELECT pg_advisory_xact_lock(hashtext('suggestions'))`

/** Every write of the desk runs here: in one transaction, and in turn, so that no number is given twice. Refuses not_allowed. */
export const onDesk = <T>(actor: Actor, now: Date, work: (writing: Writing) => Promise<Outcome<T>>) =>
  inTransaction<Outcome<T>>(async (tx) => {
    if (!(await atDesk(actor, tx))) return refuse({ code: "not_allowed" })
    await lockDesk(tx)
    return work({ tx, actor, now })
  })

/** `onDesk` for chosen items, all of which must be in one of `states`. Refusals: no_such_suggestion, suggestion_moved_on. */
export const onItems = <T>(
  actor: Actor,
  { itemIds, states }: { itemIds: readonly string[]; states: readonly ItemState[] },
  now: Date,
  work: (writing: Writing, items: Item[]) => Promise<Outcome<T>>,
) =>
  onDesk<T>(actor, now, async (writing) => {
    const items = await lockItems(writing.tx, itemIds, AT_DESK)
    if (items.length !== new Set(itemIds).size) return refuse({ code: "no_such_suggestion" })
    const other = items.find(({ state }) => !states.includes(state))
    return other ? movedOn(other) : work(writing, items)
  })

export const movedOn = ({ text, state }: Item) => refuse({ code: "suggestion_moved_on", title: text.title, state })

export const itemSubject = ({ id, text }: Pick<Item, "id" | "text">): AuditRecord["subject"] => ({
  kind: "suggestion",
  id,
  title: text.title,
})

/** Gives items the same values, with an audit row for each. */
export async function changeItems(
  { tx, actor, now }: Writing,
  action: string,
  items: readonly Item[],
  data: Prisma.SuggestionUncheckedUpdateManyInput,
  after: Prisma.InputJsonObject | null = null,
): Promise<void> {
  await tx.suggestion.updateMany({ where: { id: { in: items.map(({ id }) => id) } }, data })
  const state = ITEM_STATES.find((known) => known === data.state)
  const settled = items.filter((item) => state && isOpenToSign(item, now) && !isOpenToSign({ ...item, state }, now))
  await endCallsToSign(tx, settled)
  await withdrawAbout(
    tx,
    items.flatMap((item) => (state && state !== item.state ? { about: aboutState(item) } : [])),
  )
  await writeAudits(
    tx,
    actor,
    items.map((item) => ({ action: `suggestion.${action}`, subject: itemSubject(item), after })),
  )
}

/** Takes items out of their merges. Those that were merged into one of them stay together, under the first of them. */
export async function leaveMerges(tx: Tx, items: readonly Item[]): Promise<void> {
  const ids = items.map(({ id }) => id)
  await tx.suggestion.updateMany({ where: { id: { in: ids } }, data: { mergedIntoId: null } })
  for (const mergedIntoId of ids) {
    const heir = await tx.suggestion.findFirst({
      where: { mergedIntoId },
      orderBy: { serial: "asc" },
      select: { id: true },
    })
    if (!heir) continue
    await tx.suggestion.update({ where: heir, data: { mergedIntoId: null } })
    await tx.suggestion.updateMany({ where: { mergedIntoId }, data: { mergedIntoId: heir.id } })
  }
}
