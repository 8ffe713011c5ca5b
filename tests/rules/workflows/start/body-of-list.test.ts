import { expect, it } from "vitest"
import { bodyOfList } from "@/lib/workflows/start/rules/body-of-list"

it.each([
  [["青川县第十九届人大常委会组成人员名单"], "standing 常委会 第十九届"],
  [["青川县十九届人民代表大会常务委员会组成人员名单（31人）"], "standing 常委会 第十九届"],
  [["Sheet1", "常委会.xlsx"], "standing 常委会 "],
  [["青川县人大常委会主任会议成员名单"], "chairpersons 主任会议 "],
  [["青川县第十九届人大财政经济委员会组成人员名单"], "committee 财政经济委员会 第十九届"],
  [["县人大常委会法制工作委员会委员名单"], "committee 法制工作委员会 "],
  [["青川县第十九届人民代表大会代表名单"], "congress 人民代表大会 第十九届"],
  [["青川县人大常委会机关通讯录", "常委会"], null],
  [["县人大常委会机关工作人员名单"], null],
  [["Sheet1", "名单.xlsx"], null],
])("the list headed %j belongs to %s", (texts, wanted) => {
  const body = bodyOfList(texts)
  expect(body && `${body.kind} ${body.name} ${body.term}`).toBe(wanted)
})
