// @module-tag long
import { beforeAll, expect, test } from "vitest"
import { placesInOffice } from "@/lib/core/directory/store/office-list"
import { previewLedger } from "@/lib/follow-up/follow-up/queries/import"
import { wholeItem } from "@/lib/follow-up/follow-up/queries/items"
import { changeItemInput, itemInput, moveInput } from "@/lib/follow-up/follow-up/schema/inputs"
import { draftCircular, issueCircular } from "@/lib/follow-up/follow-up/store/circulars"
import { changeItem, deleteItem } from "@/lib/follow-up/follow-up/store/corrections"
import { importLedger } from "@/lib/follow-up/follow-up/store/import"
import { moveItem, openItem } from "@/lib/follow-up/follow-up/store/items"
import type { UserActor } from "@/lib/kernel/actor"
import { db } from "@/lib/platform/db"
import { accepted, codeOf } from "@/tests/store/workflows/publishing/flow"
import { freshDatabase } from "@/tests/support/database"
import { chaseItems } from "@/tests/support/reminders"
import { expectWayBack, newestStep, notedRows, turnStep, undoNewest } from "@/tests/support/row-steps"
import { makeUser } from "@/tests/support/users"

freshDatabase()

const on = (day: string) => new Date(`2025-${day}T02:00:00Z`)
let supervisor: UserActor
let clerk: UserActor
let ownerId: string

const open = (title: string, day: string) => {
  const item = {
    title,
    ownerId,
    sourceKind: "instruction",
    unit: "县水利局",
    supervisorId: supervisor.id,
    deadline: "10个工作日",
  }
  return openItem(supervisor, itemInput.parse(item), on(day))
}
const idOf = async (title: string) => (await db().followUpItem.findFirstOrThrow({ where: { title } })).id
const enter = async (actor, title: string, day: string, move: object) =>
  moveItem(
    actor,
    moveInput.parse({ text: "情况", reply: "已答复", evidence: "验收单", ...move, itemId: await idOf(title) }),
    on(day),
  )

beforeAll(async () => {
  supervisor = await makeUser("supervisor", "ORGANISER")
  clerk = await makeUser("clerk", "CLERK")
  ownerId = (await db().person.create({ data: { name: "程子杰", unit: "县水利局", keptFor: "" } })).id
  await placesInOffice(db(), [ownerId])
})

test("each change of the ledger is one step that goes back and forth, with its files", async () => {
  const renamed = async () => {
    const item = await wholeItem(db(), await idOf("修渠"))
    return changeItem(supervisor, changeItemInput.parse({ ...item, itemId: item.id, demand: "汛前完工" }), on("03-05"))
  }
  const imported = async () => {
    const file = {
      name: "台账.csv",
      bytes: Buffer.from("督办事项,承办单位,交办日期,办理期限\n修桥,县交通局,2025-03-03,2025-04-30"),
    }
    const input = { file, answers: {}, supervisorId: supervisor.id }
    const { digest } = accepted(await previewLedger(supervisor, input, on("03-06")))
    return importLedger(supervisor, { ...input, digest }, on("03-06"))
  }
  await expectWayBack(
    supervisor,
    [
      () => open("修渠", "03-03"),
      () => enter(supervisor, "修渠", "03-04", { kind: "extend", deadline: "5个工作日" }),
      renamed,
      () => enter(supervisor, "修渠", "03-05", { kind: "progress", files: [new File(["x"], "照片.txt")] }),
      imported,
      () => open("误录", "03-06"),
      async () => deleteItem(supervisor, { itemId: await idOf("误录") }, on("03-06")),
    ],
    () => notedRows(["remindedAt", "announced"]),
  )
})

test("whoever heard of a step hears of its undo; a reminder is not in the way, but a colleague and a circular are", {
  tags: "ci",
}, async () => {
  accepted(await open("修路", "05-06"))
  const opened = await newestStep()
  accepted(await enter(supervisor, "修路", "05-07", { kind: "extend", deadline: "5个工作日" }))
  const extended = await newestStep()
  await chaseItems(on("05-28"))
  expect(codeOf(await turnStep(clerk, extended))).toBe("no_such_step")
  expect(accepted(await turnStep(supervisor, extended)).toCall).toEqual(["程子杰"])
  expect(await wholeItem(db(), await idOf("修路"))).toMatchObject({ due: "2025-05-20", extensions: 0 })
  accepted(await enter(clerk, "修路", "05-08", { kind: "progress" }))
  expect(codeOf(await turnStep(supervisor, opened))).toBe("step_overtaken")
  accepted(await draftCircular(clerk, { month: "2025-05" }, on("05-31")))
  accepted(await issueCircular(supervisor, { month: "2025-05", revision: 0 }, on("05-31")))
  expect(codeOf(await undoNewest(clerk))).toBe("item_in_circular")
})
