import { officeSettingsOf } from "@/lib/core/office/queries/settings"
import { mayReadFollowUp } from "@/lib/follow-up/follow-up/policy"
import { wholeItemsWhere } from "@/lib/follow-up/follow-up/queries/items"
import { lampOf } from "@/lib/follow-up/follow-up/rules/lamp"
import { pick } from "@/lib/kernel/pick"
import { dayOf } from "@/lib/kernel/zoned"
import { clock } from "@/lib/platform/clock"
import { db } from "@/lib/platform/db"
import { itemFilter, itemRow } from "../schema/follow-up"
import { among, collection, inOrderOf } from "./collection"

export const followUpItems = collection({
  table: "FollowUpItem",
  path: "/follow-up-items",
  area: "followUp",
  names: ["FollowUpItem", "FollowUpItems"],
  description: "The ledger of follow-up items (督办), each with its steps.",
  row: itemRow,
  filter: itemFilter,
  hasExternalIds: true,
  may: mayReadFollowUp,
  read: async (_, slice, filter) => {
    const ids = await db().followUpItem.findMany({
      ...slice,
      where: { ...slice.where, ...filter },
      select: { id: true },
    })
    const { zone, ownDays } = await officeSettingsOf()
    const today = dayOf(clock.now(), zone)
    return inOrderOf(ids, await wholeItemsWhere(db(), among(ids))).map((item) => ({
      ...pick(item, ["id", "year", "number", "title", "demand", "sourceKind", "sourceText", "state", "revision"]),
      ...pick(item, ["supervisorId", "supervisor", "unitId", "unit", "ownerId", "owner"]),
      ...pick(item, ["handedOn", "firstDue", "due", "doneOn", "endedOn"]),
      lamp: lampOf(item, today, ownDays)?.colour ?? null,
      steps: item.steps.map((step) => pick(step, ["id", "kind", "day", "byName", "text", "evidence", "reply", "due"])),
    }))
  },
})
