import type { z } from "zod"
import { personFor } from "@/lib/directory/queries/person"
import type { Actor } from "@/lib/kernel/actor"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { inTransaction, type Tx } from "@/lib/platform/db"
import { mayKeepFollowUp } from "../policy"
import { itemFor } from "../queries/items"
import { helpersThatAre, isMadeElsewhere, mayMove } from "../rules/moves"
import type { ItemDraft, itemAsk, MoveAsk } from "../schema/asks"
import { type Item, type Party, SUPERVISOR_MOVES, type WholeItem } from "../schema/item"
import { actorOf, openBooks } from "./books"
import { openItemIn } from "./open-item"
import { stepIn } from "./step"

/** Whether the actor may see all of these persons. */
export async function seesPersons(tx: Tx, actor: Actor, ids: readonly (string | null | undefined)[]): Promise<boolean> {
  for (const id of new Set(ids)) if (id && !(await personFor(actor, id, tx))) return false
  return true
}

/** `openItemIn` for those who may. Refusals: not_allowed, no_such_person, and as that. */
export async function openItemAs(tx: Tx, actor: Actor, draft: ItemDraft, now: Date): Promise<Outcome<Item>> {
  if (!mayKeepFollowUp(actor)) return refuse({ code: "not_allowed" })
  const persons = [draft.askerId, draft.ownerId, ...(draft.helpers ?? []).map(({ personId }) => personId)]
  if (!(await seesPersons(tx, actor, persons))) return refuse({ code: "no_such_person" })
  return openItemIn(tx, actor, draft, now)
}

/**
 * `stepIn` for those who may. Only the office enters a step for an earlier day, or names another approver. Refusals: no_such_item,
 * not_allowed, item_answered_elsewhere, changed_meanwhile, no_such_person, and as that.
 */
export async function stepAs(tx: Tx, party: Party, ask: MoveAsk, now: Date): Promise<Outcome<WholeItem>> {
  await openBooks(tx, party, now)
  const found = await itemFor(party, ask.itemId, tx)
  if (!found) return refuse({ code: "no_such_item" })
  const { item, who } = found
  if (item.steps.some(({ id }) => id === ask.stepId)) return accept(item)
  if (!mayMove(party, who, item, ask.kind))
    return refuse(
      ask.kind === "close" ? { code: "item_supervisor_closes", name: item.supervisor } : { code: "not_allowed" },
    )
  if (isMadeElsewhere(item, ask.kind)) return refuse({ code: "item_answered_elsewhere" })
  const decides = SUPERVISOR_MOVES.some((kind) => kind === ask.kind)
  if (decides && ask.seen !== undefined && ask.seen !== item.steps.length) return refuse({ code: "changed_meanwhile" })
  if (ask.ownerId !== item.ownerId && !(await seesPersons(tx, actorOf(party), [ask.ownerId])))
    return refuse({ code: "no_such_person" })
  if (party.kind !== "link") return stepIn(tx, party, item.id, ask, now)
  const helperId = helpersThatAre(who, item)[0]?.id ?? null
  return stepIn(tx, party, item.id, { ...ask, helperId, day: undefined, approver: "" }, now)
}

export const openItem = (actor: Actor, ask: z.output<typeof itemAsk>, now: Date): Promise<Outcome<Item>> =>
  inTransaction((tx) => openItemAs(tx, actor, ask, now))

export const moveItem = (party: Party, ask: MoveAsk, now: Date): Promise<Outcome<WholeItem>> =>
  inTransaction((tx) => stepAs(tx, party, ask, now))
