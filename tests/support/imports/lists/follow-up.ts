import { UnitNames } from "@/lib/core/imports/rules/kinds/units"
import { LEDGER } from "@/lib/follow-up/follow-up/rules/import/list"
import { planLedger } from "@/lib/follow-up/follow-up/rules/import/plan"
import type { Table } from "@/lib/kernel/sheets/sheet"
import { whenReader } from "@/lib/kernel/sheets/time-cells"
import { readSheets } from "../read"

const TODAY = "2026-12-27"

export function readLedger(tables: Table[], { known = [] as string[], today = TODAY, items = [], ...options } = {}) {
  const units = new UnitNames(new Map(known.map((name) => [name, name])))
  const context = { today, ownDays: {}, units, when: whenReader() }
  const office = { importer: { id: "me", name: "周海燕", personId: null }, supervisors: [], people: [], items }
  const read = readSheets(LEDGER, context, tables, {
    ...options,
    judge: (rows) => planLedger(rows, { ...context, ...office }),
  })
  return { ...read, items: read.writes.items }
}

const UNITS = ["县水利局", "县财政局", "城关镇", "县住房和城乡建设局", "县卫健委"]
const WORKS = ["疏浚东河", "加固西坝", "整修南渠", "清理北沟", "新建泵站", "改造老街", "扩建小学", "更换路灯"]

export const FOLLOW_UP = [
  {
    title: "Follow-up items",
    list: LEDGER,
    read: readLedger,
    stored: ({ items }) =>
      items.map((item) => ({ ...item, keptColumns: item.keptColumns.map(({ text }) => text).sort() })),
    gone: "已取消",
    clean: (row: number, pick: (below: number) => number) => {
      const day = (month: number) => `2026-0${month + pick(2)}-${["01", "03", "10", "20", "25"][pick(5)]}`
      return {
        title: `${WORKS[row % WORKS.length]}工程`,
        unit: UNITS[pick(UNITS.length)],
        owner: ["郝守仁", "丁香", "邵德昌"][pick(3)],
        helpers: ["", "县审计局", "县审计局、县林业局"][pick(3)],
        handedOn: day(3),
        due: day(7),
        state: ["办理中", "已办结", "未完成"][pick(3)],
        考核分值: String(1 + pick(9)),
      }
    },
  },
]
