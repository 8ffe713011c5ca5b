import type { Judged } from "@/lib/core/imports/rules/judge"
import { updateKept } from "@/lib/core/imports/rules/kept"
import { choice } from "@/lib/core/imports/rules/kinds/choice"
import { label, prose, words } from "@/lib/core/imports/rules/kinds/text"
import type { ImportRow } from "@/lib/core/imports/rules/row"
import type { KeptColumns } from "@/lib/core/imports/schema/kept"
import type { Columns, List, ValuesOf } from "@/lib/core/imports/schema/list"
import type { FileNote } from "@/lib/kernel/file-note"
import { isSame } from "@/lib/kernel/same"
import { AREA_WORDS, areaOfTitle, areaOfWord, wordOfArea } from "./area-words"
import { itemOf, leadOfCell, MOST_ITEMS, TEMPLATE_COLUMNS, templateItems, templateWords } from "./template-table"

const isDue = (text: string): boolean => leadOfCell(text) !== null

const columns = {
  id: { headings: "编号|任务编号|事项编号|Number", kind: label(40) },
  serial: { headings: "序号|No", kind: label(40) },
  applies: { headings: "适用|适用范围|适用会议|会议类型|Applies to", kind: words(200) },
  area: {
    headings: "板块|工作板块|所属板块|模块|Area",
    kind: {
      ...choice(
        { values: Object.values(AREA_WORDS), words: "tasks.areas", label: "tasks.template.fields.area" },
        areaOfWord,
      ),
      names: (text: string) => areaOfWord(text) !== undefined,
    },
    above: true,
  },
  title: {
    headings: "任务|任务名称|工作任务|工作事项|事项|任务内容|工作内容|事项名称|筹备事项|Task",
    kind: words(200),
    needed: true,
    otherwise: "standard",
  },
  standard: { headings: "标准|工作标准|完成标准|工作要求|具体要求|要求|Standard", kind: prose(1000) },
  due: {
    headings: "期限|完成时限|时限|完成期限|完成时间|时间节点|时间要求|截止时间|Deadline",
    kind: { ...label(100), holds: "a time counted from a meeting", fits: isDue, betrays: isDue },
    needed: true,
  },
  after: { headings: "前置|前置任务|前置编号|前置事项|After", kind: label(1000) },
  proof: { headings: "凭据|是否留痕|完成凭据|Proof", kind: label(20) },
  priority: { headings: "优先级|是否紧急|紧急程度|Priority", kind: label(20) },
} as const satisfies Columns<unknown>

/** The tasks of a template. */
export const TEMPLATE: List<unknown, typeof columns> = {
  name: "task-templates",
  words: "tasks.template.fields",
  action: "template.import",
  columns,
  main: "title",
  most: MOST_ITEMS,
  isGone: (text) => /^已?(?:取消|作废|删除)(?:$|[，,。；;（(])/u.test(text),
}

type Row = ImportRow<ValuesOf<typeof columns>>
/** `rows`: in the order of TEMPLATE_COLUMNS. `keptColumns`: those of each row. */
export type TemplateTable = { readonly rows: string[][]; readonly keptColumns: KeptColumns[] }

/** The fields in the order of TEMPLATE_COLUMNS. */
const STORED = ["id", "applies", "area", "title", "standard", "due", "after", "proof", "priority"] as const

/** A row without them is for the whole event, and has the area that its words suggest. */
function cellsOf(row: Row, id: string): string[] {
  for (const field of ["applies", "area"] as const) row.need(field, { orNone: true })
  const { applies = templateWords().event, title = "", area = areaOfTitle(title) } = row.values
  if (!row.values.applies) row.show("applies", [applies])
  row.show("area", [{ word: `tasks.areas.${area}` }])
  const cells = { ...row.values, id, applies, area: wordOfArea(area), due: row.need("due") }
  return STORED.map((field) => cells[field] ?? "")
}

function notesOf(rows: readonly Row[], table: TemplateTable, name: string, dropped: readonly string[]): FileNote[] {
  const own = templateItems(table.rows).notes.flatMap(({ key, values: { names, title } }): FileNote[] =>
    typeof names === "object" && "list" in names
      ? [{ code: key.replace(".", "_"), data: { names, title: typeof title === "string" ? title : "" } }]
      : [],
  )
  const lacking = (field: "applies" | "area"): FileNote[] => {
    const count = rows.filter(({ values, isStopped }) => !isStopped && !values[field]).length
    return count > 0 ? [{ code: `template_without_${field}`, data: { count } }] : []
  }
  return [
    { code: "template_name", data: { name } },
    ...(dropped.length > 0 ? [{ code: "template_dropped", data: { names: { list: dropped } } }] : []),
    ...lacking("applies"),
    ...lacking("area"),
    ...own,
  ]
}

/** Settles the rows of a template that takes the place of `stored`. A row that cannot be read leaves the stored task of its number. */
export function planTemplate(
  rows: readonly Row[],
  name: string,
  stored: TemplateTable | undefined,
): Judged<TemplateTable & { name: string }> {
  const known = new Map(
    stored?.rows.map((cells, at) => [cells[0] ?? "", { cells, kept: stored.keptColumns[at] ?? [] }]),
  )
  const isNumbered = new Set(rows.map(({ values }) => values.serial ?? "")).add("").size > rows.length
  const items = new Map<string, { cells: string[]; kept: KeptColumns }>()
  for (const [at, row] of rows.entries()) {
    const id = row.hasColumn("id") ? row.values.id : isNumbered ? row.values.serial : String(at + 1)
    const cells = cellsOf(row, id ?? "")
    const item = row.isStopped ? null : itemOf(cells)
    const column = typeof item === "string" ? TEMPLATE_COLUMNS.indexOf(item) : -1
    const field = STORED[column]
    if (field)
      row.note(field, cells[column] ? "unknown_value" : "cell_needed", "error", {
        value: cells[column]?.slice(0, 30) ?? "",
      })
    if (id === undefined) continue
    const before = known.get(id)
    if (items.has(id)) row.note("id", "code_twice", "error", { code: id })
    else if (row.isStopped && before) items.set(id, before)
    if (row.isStopped) continue
    const own = updateKept(before?.kept ?? [], row.kept)
    const changes = STORED.map((each, place) => ({
      label: { word: `${TEMPLATE.words}.${each}` },
      from: before?.cells[place] ?? "",
      to: cells[place] ?? "",
    })).filter(({ from, to }) => from !== to)
    items.set(id, { cells, kept: own.kept })
    if (before)
      row.settle(changes.length + own.changes.length > 0 ? "update" : "unchanged", [...changes, ...own.changes])
    else row.settle("create")
  }
  const table = {
    rows: [...items.values()].map(({ cells }) => cells),
    keptColumns: [...items.values()].map(({ kept }) => kept),
  }
  // A file of which nothing can be read empties no template.
  const isRead = rows.some(({ status }) => status !== undefined && status !== "waiting")
  const dropped = [...known].filter(([id]) => isRead && !items.has(id)).map(([, { cells }]) => cells[3] ?? "")
  const common = (ids: Iterable<string>): string[] => [...ids].filter((id) => known.has(id) && items.has(id))
  const isReordered = isRead && !isSame(common(known.keys()), common(items.keys()))
  return {
    writes: { ...table, name },
    notes: notesOf(rows, table, name, dropped),
    others: dropped.length || Number(isReordered),
  }
}
