import type { Table } from "@/lib/kernel/sheets/sheet"
import { HISTORY } from "@/lib/seating/rules/rotation/import/list"
import { planHistory } from "@/lib/seating/rules/rotation/import/plan"
import { readSheets } from "../read"

const NAMES = "赵德厚 钱秀英 李守信 周桂芳 吴长庚 郑玉梅 冯景山 陈淑珍".split(" ")
const DEPUTIES = NAMES.map((name) => ({
  personId: name,
  name,
  groupName: "城关镇代表团",
  groupShortName: "城关",
  unit: "",
}))

export const readHistory = (tables: readonly Table[], { participants = DEPUTIES, history = [], ...options } = {}) =>
  readSheets(HISTORY, null, [...tables], {
    ...options,
    judge: (rows) => planHistory(rows, { participants, history, session: 3 }),
  })

export const SEAT_HISTORY = [
  {
    title: "Seats of earlier sessions",
    list: HISTORY,
    read: readHistory,
    stored: ({ writes }) => writes,
    gone: "作废",
    clean: (row: number, pick) => ({
      name: NAMES[row],
      session: ["第一次会议", "第二次会议"][pick(2)],
      row: String(1 + pick(12)),
      fromCentre: String(pick(9)),
      区域: ["左区", "右区"][pick(2)],
    }),
  },
]
