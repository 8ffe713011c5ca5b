import { type Cell, cellName, isBlank, isFormula, textOf } from "@/lib/kernel/sheets/sheet"
import type { HallFixture } from "../../schema"

/** A seat. `label`: the printed number, if the text can be one. `row`: the row it names itself (3排5座). */
export type SketchSeat = {
  kind: "seat"
  label: string | null
  row: string | null
  blocked: boolean
  accessible: boolean
  formula: boolean
}
/** The meaning of a cell. "row" is the label of a row (第3排), "total" the head of a column or row of sums. */
type SketchCell =
  | SketchSeat
  | { kind: "row"; label: string }
  | { kind: "total" }
  | { kind: "words" }
  | { kind: "stage"; name: string }
  | { kind: "lectern" }
  | { kind: "door"; name: string }
  | { kind: "fixture"; fixture: HallFixture["kind"]; name: string }
  | { kind: "section"; name: string }
  | { kind: "aisle" }

export type PlacedCell = { row: number; column: number; cell: SketchCell; text: string; at: string }

const FIXTURE_WORDS: readonly [HallFixture["kind"], RegExp][] = [
  ["ballotBox", /票箱|投票箱|ballot/i],
  ["pillar", /^(立|圆|方)?柱(子)?\d*$|^pillar\b/i],
  ["mixingDesk", /调音台|控台|音控|控制台|mixing/i],
  ["screen", /屏|screen/i],
  ["flagStand", /^(国|党|会)?旗(杆|帜|座)?$|^flag/i],
  ["camera", /机位|摄像|camera/i],
]
const BLOCKED = /^([×✕✗✘xX╳禁坏]|停用|不可用|禁用|blocked)$/
const ACCESSIBLE = /^(♿.*|无障碍|轮椅|wheelchair)$/i
const AISLE = /^([过走通]道|走廊|[过走通道廊]|aisle|\||∥|—+|-+)$/i
const LABEL = /^[\p{Script=Han}A-Za-z]{0,4}\d{1,5}[A-Za-z]?$|^[A-Za-z]{1,3}$|^[一二三四五六七八九十百]{1,4}$/u

const NUMERAL = "\\d{1,3}|[一二三四五六七八九十百]{1,4}|[A-Za-z]{1,2}"
/** 3排, 第三排, 池座第3排, 3排(12座), Row 3: never a seat, wherever it stands. */
const ROW = new RegExp(`^\\D{0,6}?第?(${NUMERAL})[排行](?:座位|座席|席)?(?:\\(.*\\))?$|^row(${NUMERAL})$`, "iu")
const WHOLE_SEAT = new RegExp(`^第?(${NUMERAL})排第?(\\d{1,3})[座号席]?$|^(\\d{1,3})[-—–](\\d{1,3})$`, "u")
/** The corner between the numbers of rows and seats, and other words about the drawing. */
const WORDS =
  /^[排行列][号数]?$|^(?:排|行|列)?[号数]?[\\/|＼](?:座|列|排|行|号)[位号数]?$|^(?:座位?号|排号|行号|列号|座次|序号|前排|后排|左|右|前|后|[左中右][侧边])$|^(?:图例|说明|备注|注|制表|制图|单位|日期|时间|地点)(?:[:：].*)?$|^第?\d+[列]$|[:：]/u
/** A title, or the name of the hall. */
const TITLE = /(?:座位|座次|座席|席位|平面|示意|布局|分布)[图表]|(?:礼堂|会堂|会场|会议[室厅]|报告厅)$/u
const TOTAL = /^(?:合计|小计|总计|共计|总数|人数|座数|座位数|数量|total)$/i
const SUM = /^(?:共|计|合计|小计|总计|共计)\d+[座席个人位]?$|^\d+(?:个座位|个座|座位|席位|人)$/u

function cellOf(cell: Cell, text: string): SketchCell {
  const seat = { kind: "seat", label: null, row: null, blocked: false, accessible: false, formula: false } as const
  if (isFormula(cell)) return { ...seat, formula: true }
  const row = ROW.exec(text)
  if (row) return { kind: "row", label: (row[1] ?? row[2] ?? "").toUpperCase() }
  if (TOTAL.test(text)) return { kind: "total" }
  if (SUM.test(text)) return { kind: "words" }
  if (/^[([【]?(?:主席台|舞台|讲台区|stage|rostrum)[^排]{0,8}$/i.test(text)) return { kind: "stage", name: text }
  if (TITLE.test(text)) return { kind: "words" }
  if (/发言席|讲台|lectern|podium/i.test(text)) return { kind: "lectern" }
  for (const [fixture, words] of FIXTURE_WORDS)
    if (words.test(text)) return { kind: "fixture", fixture, name: text.slice(0, 20) }
  if (/门$|出口|入口|^门\d*|\bdoor\b|\bexit\b/i.test(text)) return { kind: "door", name: text.slice(0, 20) }
  if (AISLE.test(text)) return { kind: "aisle" }
  if (/^.{1,8}(楼|楼座|池座|区|厢)$/.test(text) || /^(池座|楼座|balcony|stalls)$/i.test(text))
    return { kind: "section", name: text }
  if (WORDS.test(text)) return { kind: "words" }
  const numbered = /^第?(\d{1,3})[座号席]$/.exec(text)
  if (numbered) return { ...seat, label: numbered[1] ?? null }
  const whole = WHOLE_SEAT.exec(text)
  if (whole) return { ...seat, row: whole[1] ?? whole[3] ?? null, label: whole[2] ?? whole[4] ?? null }
  if (BLOCKED.test(text)) return { ...seat, blocked: true }
  if (ACCESSIBLE.test(text)) return { ...seat, accessible: true }
  return { ...seat, label: LABEL.test(text) ? text : null }
}

/** All non-blank cells of a sheet with their meaning. */
export function sketchCells(rows: readonly (readonly Cell[])[]): PlacedCell[] {
  const found: PlacedCell[] = []
  rows.forEach((cells, row) => {
    cells.forEach((cell, column) => {
      if (isBlank(cell)) return
      const text = textOf(cell)
        .normalize("NFKC")
        .replace(/\s+/g, "")
        .replace(/^(\d+)\.0+$/, "$1")
        .slice(0, 80)
      const at = cellName(row, column)
      found.push({ row, column, cell: cellOf(cell, text), text, at })
    })
  })
  return found
}
