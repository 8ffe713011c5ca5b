import { LedgerUnits } from "@/lib/deputies/replies/rules/ledger/kinds"
import { SUGGESTION_LEDGER } from "@/lib/deputies/replies/rules/ledger/list"
import { needUnits, planLedger } from "@/lib/deputies/replies/rules/ledger/plan"
import { ledgerItems } from "@/lib/deputies/replies/rules/ledger/read"
import type { Table } from "@/lib/kernel/sheets/sheet"
import { whenReader } from "@/lib/kernel/sheets/time-cells"
import { readSheets } from "../read"

const months = (amount: number) => ({ amount, unit: "months" }) as const
const periods = { reply: months(3), hardReply: months(6), secondReply: months(1) }

export function readSuggestions(tables: Table[], { known = [], handlings = [], ...options } = {}) {
  const context = { today: "2026-12-27", units: new LedgerUnits(new Map()), when: whenReader(), orders: new Set() }
  return readSheets(SUGGESTION_LEDGER, context, tables, {
    ...options,
    judge(rows) {
      needUnits(rows)
      return planLedger(ledgerItems(rows), { ...context, periods, people: new Map(), ownDays: {}, known, handlings })
    },
  })
}

const UNITS = ["县水利局", "县财政局", "城关镇", "县卫健委"]
const WORKS = ["疏浚东河", "加固西坝", "整修南渠", "清理北沟", "新建泵站", "改造老街", "扩建小学", "更换路灯"]

export const SUGGESTIONS = [
  {
    title: "The ledger of suggestions",
    list: SUGGESTION_LEDGER,
    read: readSuggestions,
    stored: ({ writes }) =>
      writes.creates.map((item) => ({ ...item, keptColumns: item.keptColumns.map(({ text }) => text).sort() })),
    gone: "已撤回",
    clean: (row: number, pick: (below: number) => number) => {
      const day = (month: number) => `2026-0${month + pick(2)}-${["01", "03", "10", "20", "25"][pick(5)]}`
      return {
        number: `00${row + 1}`,
        title: `关于${WORKS[row % WORKS.length]}的建议`,
        firstSigner: ["郝守仁", "丁香", "邵德昌"][pick(3)],
        units: UNITS[pick(UNITS.length)],
        assisting: ["", "县审计局", "县审计局、县林业局"][pick(3)],
        handedOn: day(3),
        answeredOn: day(6),
        rating: ["满意", "基本满意", "不满意"][pick(3)],
        考核分值: String(1 + pick(9)),
      }
    },
  },
]
