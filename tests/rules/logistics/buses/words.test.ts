import { expect, test } from "vitest"
import { partiesAboard } from "@/lib/logistics/buses/rules/words"
import { wordsFor } from "@/lib/platform/messages"

const wording = { t: wordsFor("zh-CN", "buses"), people: wordsFor("zh-CN", "people"), locale: "zh-CN" } as const

test("a work group is not named whole for the one of it who leads a bus", () => {
  const staff = ["leader", "other"].map((id) => ({ id, category: "STAFF", groupName: "秘书组" }))
  const partiesOn = partiesAboard([{ ownWay: [], withoutBus: [] }], [{ riders: ["leader"] }], staff, wording)
  expect(partiesOn(["leader"])).toBe("秘书组部分人员")
})
