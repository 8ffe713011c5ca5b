import { matchedTo, planRecords } from "@/lib/day/absence-rules/rules/plan-import"
import { RECORDS, recordContext } from "@/lib/day/absence-rules/rules/read/list"
import { readAttendance } from "@/lib/day/absence-rules/rules/read-records"
import type { Table } from "@/lib/kernel/sheets/sheet"
import { readSheets } from "../read"

const TODAY = "2027-12-27"

/** With `people`, the names of the file are looked for among them. */
export function readRecords(
  tables: Table[],
  { people = undefined, scheduled = [], event = undefined, stored = [], ...options } = {},
) {
  const context = recordContext(TODAY, scheduled, event)
  return readSheets(RECORDS, context, tables, {
    ...options,
    judge(rows) {
      const read = readAttendance(rows, context).records
      const records = people ? matchedTo(people, read) : read
      return { writes: { records, ...planRecords(records, stored, TODAY) }, notes: [] }
    },
  })
}

const NAMES = ["郝守仁", "丁香", "邵德昌", "苗桂芳", "罗小雪", "何立秋", "岳文斌", "戚永年"]

export const ATTENDANCE = [
  {
    title: "Records of attendance",
    list: RECORDS,
    read: readRecords,
    stored: ({ writes }) => writes.creates.map(({ assumed: _assumed, unused: _unused, ...record }) => record),
    gone: "作废",
    clean: (row: number, pick: (below: number) => number) => ({
      name: NAMES[row % NAMES.length],
      group: ["城关镇代表团", "南坪镇代表团"][pick(2)],
      date: `2026-0${3 + pick(2)}-${["01", "03", "10", "20", "25"][pick(5)]}`,
      meeting: `常委会第${20 + pick(3)}次会议`,
      standing: ["出席", "已签到", "未签到", "病假", "迟到"][pick(5)],
      座位: `${1 + pick(9)}排`,
    }),
  },
]
