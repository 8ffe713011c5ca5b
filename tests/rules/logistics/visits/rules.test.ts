import { expect, test } from "vitest"
import { mostHostsAtTable } from "@/lib/logistics/visits/rules/meals"
import { pastedPeople } from "@/lib/logistics/visits/rules/pasted-people"

test.each([
  [1, false, 3],
  [10, false, 3],
  [11, false, 3],
  [12, false, 4],
  [30, false, 10],
  [5, true, 2],
  [6, true, 3],
])("%i guests (stricter rule: %s) allow %i hosts at table", (guests, fewerHosts, most) => {
  expect(mostHostsAtTable(guests, { fewerHosts })).toBe(most)
})

const read = (text: string) => {
  const people = pastedPeople(text)
  return people.ok
    ? people.value.map(({ name, sex, unit, groupName, post }) => [name, sex, unit || groupName, post])
    : people.refusal.code
}

test.each([
  ["", []],
  ["顾明远 男 临江市人大常委会 副主任", [["顾明远", "MALE", "临江市人大常委会", "副主任"]]],
  ["叶文清\t女\t市人大办公室\t主任\r\n\r\n", [["叶文清", "FEMALE", "市人大办公室", "主任"]]],
  [
    "1. 顾明远 副主任\n2. 卢　芸 科长",
    [
      ["顾明远", null, "", "副主任"],
      ["卢芸", null, "", "科长"],
    ],
  ],
  [
    "顾明远、叶文清（女）",
    [
      ["顾明远", null, "", ""],
      ["叶文清", "FEMALE", "", ""],
    ],
  ],
  ["孙桂香 女 石桥镇 村支书", [["孙桂香", "FEMALE", "石桥镇", "村支书"]]],
  ["孙桂香 女 村支书", [["孙桂香", "FEMALE", "", "村支书"]]],
  ["孙桂香 女 石桥镇 种植大户", [["孙桂香", "FEMALE", "石桥镇", "种植大户"]]],
  ["孙桂香 女 东关村 书记 主任", [["孙桂香", "FEMALE", "东关村", "书记，主任"]]],
  ["孙桂香 女 东关村 主任 下午到", "visit_words_unplaced"],
  ["孙桂香 女 52 石桥镇 镇长", "visit_words_unplaced"],
  ["孙桂香（下午到） 女 东关村 主任", "visit_words_unplaced"],
  ["孙桂香 女 东关村 请假", "visit_words_unplaced"],
  ["孙桂香 女 河西镇 东关村 村支书", [["孙桂香", "FEMALE", "河西镇东关村", "村支书"]]],
  ["副主任：\n孙桂香 女 县人大 委员", [["孙桂香", "FEMALE", "县人大", "委员，副主任"]]],
  ["顾明远\n13800138000\n？？？", "visit_line_unreadable"],
])("the pasted list %j is read whole or refused", (text, people) => {
  expect(read(text)).toEqual(people)
})
