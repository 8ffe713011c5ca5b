import type { Area, Cell, Table } from "@/lib/kernel/sheets/sheet"

type Entry = { cells: Record<string, Cell>; struck?: true; hidden?: true }
type Pick = (below: number) => number

export const DISGUISES = [
  "title",
  "notes",
  "total",
  "serial",
  "spaced",
  "shuffled",
  "twoRows",
  "merged",
  "unmerged",
  "ditto",
  "groups",
  "beside",
  "pages",
  "struck",
  "hidden",
  "gone",
  "sideSheet",
  "noYear",
  "numberDays",
  "blankLines",
] as const
export type Disguise = (typeof DISGUISES)[number]

const DAY = /^(\d{4})-(\d\d)-(\d\d)$/

/** The records of a clean table as an office might lay them out. With no disguise it is the clean table. */
export function disguised(
  { list, gone },
  records: Record<string, string>[],
  ways: ReadonlySet<Disguise>,
  pick: Pick,
): Table[] {
  let fields = Object.keys(records[0] ?? {})
  const grouped = Object.keys(list.columns).find((field) => list.columns[field].above && fields.includes(field)) ?? ""
  const dayCell = (text: string): Cell => {
    const [, year, month, date] = DAY.exec(text) ?? []
    if (!year) return text || null
    if (ways.has("numberDays")) return Number(`${Number(month)}.${Number(date)}`)
    return ways.has("noYear") ? `${Number(month)}月${Number(date)}日` : text
  }
  const entryOf = (record: Record<string, string>): Entry => ({
    cells: Object.fromEntries(Object.entries(record).map(([field, text]) => [field, dayCell(text)])),
  })
  const entries = records.map(entryOf).sort((a, b) => String(a.cells[grouped]).localeCompare(String(b.cells[grouped])))
  const intrude = (more: Partial<Entry>, cells = {}) => {
    const at = pick(entries.length)
    entries.splice(at + 1, 0, {
      ...more,
      cells: { ...entries[at]?.cells, [list.main]: `不该导入${entries.length}`, ...cells },
    })
  }
  const beside = ways.has("beside") && !ways.has("groups")
  if (ways.has("struck")) intrude({ struck: true })
  if (ways.has("hidden") && !beside) intrude({ hidden: true })
  if (ways.has("gone")) {
    intrude({}, { 备注: gone })
    fields.push("备注")
  }
  if (ways.has("groups")) fields = fields.filter((field) => field !== grouped)
  if (ways.has("shuffled"))
    fields = fields
      .map((field) => [pick(100), field] as const)
      .sort(([a], [b]) => a - b)
      .map(([, field]) => field)
  if (ways.has("serial")) fields.unshift("序号")
  const headings = fields.map((field) => {
    const known = list.columns[field]?.headings.split("|")
    const heading = known?.[ways.has("spaced") ? pick(Math.min(4, known.length - 1)) : 0] ?? field
    return ways.has("spaced") && known ? [...heading].join(["", " ", "\n"][pick(3)]) : heading
  })

  const table = {
    sheet: "Sheet1",
    rows: [] as Cell[][],
    merges: [] as Area[],
    struck: [] as { row: number; column: number }[],
    hiddenRows: [] as number[],
  }
  const { rows, merges } = table
  const blocks = beside ? 2 : 1
  const repeated = <T>(cells: T[]): T[] => Array.from({ length: blocks }, () => cells).flat()
  const wide = (text: string) => {
    if (pick(2)) merges.push({ row: rows.length, column: 0, rows: 1, columns: fields.length })
    rows.push([text])
  }
  const writeHeadings = () => {
    const at = fields.indexOf("owner")
    const spans = ways.has("twoRows") && at >= 0 && fields[at + 1] === "helpers"
    if (spans) {
      const upper = headings.map((heading, column) => (column === at ? "责任分工" : column === at + 1 ? null : heading))
      rows.push(repeated(upper))
      const isFilled = pick(2) === 1
      rows.push(
        repeated(headings.map((heading, column) => (isFilled || column === at || column === at + 1 ? heading : null))),
      )
    } else rows.push(repeated(headings))
  }
  const year = DAY.exec(Object.values(records[0] ?? {}).find((text) => DAY.test(text)) ?? "")?.[1]
  if (ways.has("title")) {
    rows.push(["附件1"])
    wide(`${year}年工作情况一览表`)
    rows.push(["填报单位：县人大办", null, "填报日期：2027年1月5日"])
  }
  writeHeadings()
  const height = Math.ceil(entries.length / blocks)
  for (let at = 0; at < height; at++) {
    const before = entries[at - 1]?.cells[grouped]
    const own = entries[at]?.cells[grouped]
    const isNewPage = ways.has("pages") && at === 2
    if (isNewPage) writeHeadings()
    if (ways.has("blankLines") && pick(3) === 0) rows.push([])
    if (ways.has("groups") && own !== before) wide(pick(2) ? `${own}` : `一、${own}（2项）`)
    const line = [entries[at], ...(beside ? [entries[at + height]] : [])].flatMap((entry, block) =>
      fields.map((field, position): Cell => {
        const column = block * fields.length + position
        if (!entry) return null
        if (entry.struck) table.struck.push({ row: rows.length, column })
        if (entry.hidden) table.hiddenRows.push(rows.length)
        if (field === "序号") return at + 1 + block * height
        const repeats = field === grouped && block === 0 && own === before && !isNewPage && rows.at(-1)?.length
        if (repeats && ways.has("merged")) merges.push({ row: rows.length - 1, column, rows: 2, columns: 1 })
        else if (repeats && ways.has("unmerged")) return null
        else if (repeats && ways.has("ditto")) return "同上"
        return entry.cells[field] ?? null
      }),
    )
    rows.push(line)
  }
  if (ways.has("total")) rows.push([["合计", "合  计", "总计："][pick(3)] ?? "", `${records.length}项`])
  if (ways.has("notes"))
    for (const text of ["注：1.本表每月报送一次。", "2.逾期的须说明原因。", "填表人：苏波"]) wide(text)
  const side = {
    sheet: "联系人",
    rows: [
      ["单位", "联系人", "电话"],
      ["县水利局", "潘国强", "13900001111"],
    ],
  }
  return ways.has("sideSheet") ? [side, table] : [table]
}
