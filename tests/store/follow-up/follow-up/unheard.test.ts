import { expect, test } from "vitest"
import { circularOf } from "@/lib/follow-up/follow-up/queries/circulars"
import { itemInput, moveInput } from "@/lib/follow-up/follow-up/schema/inputs"
import { draftCircular, issueCircular } from "@/lib/follow-up/follow-up/store/circulars"
import { moveItem, openItem } from "@/lib/follow-up/follow-up/store/items"
import { itemWords } from "@/lib/follow-up/minutes/store/decisions"
import { db } from "@/lib/platform/db"
import { waitingFor } from "@/lib/workflows/inbox/queries/waiting"
import { accepted } from "@/tests/store/workflows/publishing/flow"
import { freshDatabase } from "@/tests/support/database"
import { makeUser } from "@/tests/support/users"

freshDatabase()
const on = (day: string): Date => new Date(`2027-${day}T02:00:00Z`)

test("a circular blames only a unit that was told and got no extension, and stays as its signer issued it", async () => {
  const [clerk, signer] = [await makeUser("蒲小雨", "ADMINISTRATOR"), await makeUser("裴文静", "ORGANISER")]
  const open = async (unit: string, hasOwner: boolean): Promise<string> => {
    const ownerId = hasOwner ? (await db().person.create({ data: { name: `${unit[1]}明`, unit } })).id : null
    const draft = { title: unit, sourceKind: "instruction", supervisorId: clerk.id, deadline: "2027-07-15" }
    accepted(await openItem(clerk, itemInput.parse({ ...draft, unit, ownerId }), on("04-15")))
    return (await db().followUpItem.findFirstOrThrow({ where: { title: unit } })).id
  }
  await open("县水利局", true)
  const itemId = await open("县教育局", true)
  await db().handMessage.updateMany({ data: { toldAt: on("04-15"), how: "phone" } })
  await open("县人民政府", false)
  await open("县财政局", true)
  const extension = moveInput.parse({ itemId, kind: "extend", text: "雨季", deadline: "2027-08-16" })
  accepted(await moveItem(clerk, extension, on("05-20")))

  const now = on("06-02")
  const month = "2027-05"
  const waits = async (actor: typeof clerk, code: string) =>
    (await waitingFor(actor, now)).filter((item) => item.code === code).map(({ sentence }) => sentence)
  const blamed = async () => (await circularOf(month, now)).ledger.lines.flatMap(({ unit, lamp }) => (lamp ? unit : []))
  accepted(await draftCircular(clerk, { month }, now))
  expect.soft(await blamed()).toEqual(["县水利局"])
  expect.soft((await waits(clerk, "follow_up_untold")).join()).toMatch(/县人民政府.*县财政局/)
  expect.soft(await waits(signer, "circular_to_issue")).toHaveLength(1)
  expect.soft(await waits(clerk, "circular_to_issue")).toEqual([])

  accepted(await issueCircular(signer, { month, revision: 0 }, now))
  await db().handMessage.updateMany({ data: { toldAt: now, how: "phone" } })
  expect(await blamed()).toEqual(["县水利局"])
  expect(await waits(signer, "circular_to_issue")).toEqual([])
})

test("the title of an item leaves out the formula of the minutes", () => {
  expect(itemWords("会议要求，县水利局完成排查。").title).toBe("县水利局完成排查。")
  expect(itemWords("会议材料由办公室归档。").title).toBe("会议材料由办公室归档。")
})
