import { mayReadFollowUp } from "@/lib/follow-up/follow-up/policy"
import { itemFor, supervisorsFor } from "@/lib/follow-up/follow-up/queries/items"
import { changeItemInput, itemInput, moveInput } from "@/lib/follow-up/follow-up/schema/inputs"
import { changeItem, deleteItem } from "@/lib/follow-up/follow-up/store/corrections"
import { moveItem, openItem } from "@/lib/follow-up/follow-up/store/items"
import { accept, refuse } from "@/lib/kernel/outcome"
import { readInput } from "@/lib/platform/input"
import { readOne } from "../../queries/collection"
import { followUpItems } from "../../queries/follow-up"
import { itemChange, newItem, newStep, supervisorList } from "../../schema/follow-up"
import { andThen, type Operation, operation } from "../operation"
import { resource } from "../resource"

const item = resource(followUpItems)

export const followUpOperations: readonly Operation[] = [
  ...item.reads,
  item.create(
    { summary: "Open a follow-up item", description: "It needs a `unit` or an `ownerId`." },
    newItem,
    async ({ actor, now }, body) => {
      const input = readInput(itemInput, { sourceKind: "other", supervisorId: actor.id, ...body, deadline: body.due })
      const opened = input.ok ? await openItem(actor, input.value, now) : input
      return opened.ok ? accept(opened.value.id) : opened
    },
  ),
  item.update({ summary: "Correct a follow-up item" }, itemChange, async ({ actor, id, now }, change) => {
    const before = (await itemFor(actor, id))?.item
    if (!before) return refuse({ code: "no_such_item" })
    const input = readInput(changeItemInput, {
      ...before,
      askerName: before.asker,
      ...change,
      askerId: change.askerName === undefined ? before.askerId : null,
      helpers: before.helpers.map(({ name, personId, due }) => ({ unit: personId ? "" : name, personId, due })),
      itemId: id,
      deadline: change.due,
      handedOn: "",
    })
    return input.ok ? changeItem(actor, input.value, now) : input
  }),
  item.remove("delete", { summary: "Delete an item that was opened by mistake" }, ({ actor, id, now }) =>
    deleteItem(actor, { itemId: id }, now),
  ),
  operation({
    name: "createFollowUpStep",
    method: "POST",
    path: "/follow-up-items/{id}/steps",
    area: "followUp",
    summary: "Report progress, or enter any other step of an item",
    description:
      "Only its supervisor can `close` an item, and not one that they have reported `done`. `withdraw` ends one that is no longer wanted.",
    body: newStep,
    answer: item.answer,
    creates: true,
    run: (call) =>
      andThen(readOne(followUpItems, call, call.id), () =>
        andThen(readInput(moveInput, { ...call.body, deadline: call.body.due, itemId: call.id }), (input) =>
          andThen(moveItem(call.actor, input, call.now), () => readOne(followUpItems, call, call.id)),
        ),
      ),
  }),
  operation({
    name: "listSupervisors",
    method: "GET",
    path: "/supervisors",
    area: "followUp",
    summary: "List the accounts that can supervise an item",
    answer: supervisorList,
    run: async ({ actor }) =>
      mayReadFollowUp(actor) ? accept({ data: await supervisorsFor(actor) }) : refuse({ code: "not_allowed" }),
  }),
]
