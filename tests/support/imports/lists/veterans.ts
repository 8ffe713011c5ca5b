import type { Table } from "@/lib/kernel/sheets/sheet"
import { ROLL } from "@/lib/veterans/rules/import/list"
import { planRoll } from "@/lib/veterans/rules/import/plan"
import { readSheets } from "../read"

const OFFICE = {
  today: "2026-12-27",
  veterans: [],
  persons: [],
  readOnly: new Set<string>(),
  health: new Map(),
  units: new Map(),
  ownPhoneOf: ({ phone }) => phone,
  missingGlyphs: () => [],
}

export const readRoll = (tables: Table[], { office = {}, ...options } = {}) =>
  readSheets(ROLL, null, tables, {
    ...options,
    judge: (rows, _, gone) => planRoll(rows, { ...OFFICE, ...office }, gone),
  })

const NAMES = "赵德厚 钱秀英 李守信 周桂芳 吴长庚 郑玉梅 冯景山 陈淑珍".split(" ")

export const VETERANS = [
  {
    title: "Veterans",
    list: ROLL,
    read: readRoll,
    stored: ({ writes }) => writes,
    gone: "因病去世",
    clean: (row: number, pick) => ({
      name: NAMES[row],
      sex: ["男", "女"][pick(2)],
      retirement: ["离休", "退休"][pick(2)],
      benefits: ["副厅级", "县处级", ""][pick(3)],
      bornOn: `19${30 + pick(20)}年${1 + pick(12)}月`,
      phone: `1390000710${row}`,
      address: `和平街${1 + pick(30)}号`,
      党支部: ["第一支部", "第二支部"][pick(2)],
    }),
  },
]
