import { firstHeader } from "@/lib/core/imports/rules/header"
import { Vocabulary } from "@/lib/core/imports/rules/headings"
import { minutes } from "@/lib/core/imports/rules/kinds/numbers"
import type { ImportRow } from "@/lib/core/imports/rules/row"
import type { CellAt, Columns, Kind, List, ValuesOf } from "@/lib/core/imports/schema/list"
import { normaliseHeader, type Table } from "@/lib/kernel/sheets/sheet"
import { MAX_CAPACITY, MAX_MARGIN_MINUTES, MAX_TRAVEL_MINUTES, type RoomLayout, roomInput } from "../../schema"
import { type Hours, readClock, readHours } from "../hours"
import { ENGLISH_LAYOUTS, layoutsIn, listOf, tidy, wholeNumber } from "./cells"
import { holdsBuildings, statesOfUse } from "./further-columns"
import { isVenueName } from "./places"
import { travelRows } from "./read-travel"

const line = (limit: number): Kind<string> => ({
  holds: "words on one line",
  read({ text, fail, show }) {
    const value = tidy(text)
    if (value !== text) show(value)
    return value.length > limit ? fail("too_long", { limit }) : value
  },
  fits: () => true,
})

const hasFigure = (text: string): boolean => /\d/.test(tidy(text))

const RANGE = /(?<!\d)(\d{1,6}) ?[人座席位]? ?[-~—–至到]{1,2} ?(\d{1,6})(?!\d)/gu

/** Reads a range of seats, such as 30-40, as its larger number. */
const withRanges = <Value>(kind: Kind<Value>): Kind<Value> => ({
  ...kind,
  read(at) {
    const text = tidy(at.text).replace(RANGE, (range, least, most) => (Number(least) < Number(most) ? most : range))
    if (text === tidy(at.text)) return kind.read(at)
    at.warn("capacity_range", { value: at.text.slice(0, 40) })
    return kind.read({ ...at, text })
  },
})

/** Several layouts in one cell: 剧院式300人，课桌式150人. Null when the cell is no such list. */
function severalIn({ text, warn }: CellAt<unknown>): RoomLayout[] | null {
  const several = layoutsIn(tidy(text))
  for (const value of several?.unread ?? []) warn("layout_unread", { value: value.slice(0, 60) })
  return several?.layouts ?? null
}

const inRange = (layouts: RoomLayout[], { text, fail }: CellAt<unknown>): RoomLayout[] | undefined =>
  layouts.every(({ capacity }) => capacity > 0 && capacity <= MAX_CAPACITY)
    ? layouts
    : fail("number_outside", { value: text.slice(0, 40), least: 1, most: MAX_CAPACITY })

/** A bare number has the layout "". */
const capacity: Kind<readonly RoomLayout[]> = {
  holds: "a number of seats, or layouts with theirs: 剧院式300人，课桌式150人",
  read(at) {
    const seats = wholeNumber(tidy(at.text))
    const layouts = severalIn(at) ?? (seats === null ? null : [{ layout: "", capacity: seats }])
    if (!layouts) return at.fail("number_unreadable", { value: at.text.slice(0, 40) })
    at.show(...layouts.map((each) => `${each.layout} ${each.capacity}`.trim()))
    return inRange(layouts, at)
  },
  fits: hasFigure,
}

const layout: Kind<string | readonly RoomLayout[]> = {
  holds: "the name of a layout, or layouts with their seats",
  read(at) {
    const several = at.earlier.capacity ? null : severalIn(at)
    return several ? inRange(several, at) : line(20).read(at)
  },
  fits: (text) => /\p{L}/u.test(text),
}

/** Hotels give each layout a column. Its cell may repeat its name: 宴会40桌×10人. */
const byLayout: Kind<readonly RoomLayout[]> = {
  holds: "the seats in the layout that the heading names",
  read(at) {
    const name = tidy(at.heading.split("/").at(-1)).replace(/\(.*$/u, "").trim().slice(0, 20)
    const { layouts: [only, other] = [], unread = [] } = layoutsIn(tidy(at.text)) ?? {}
    const seats = wholeNumber(tidy(at.text)) ?? (other || unread.length > 0 ? undefined : only?.capacity)
    if (seats === undefined) at.warn("layout_unread", { value: `${name} ${at.text}`.slice(0, 60) })
    return seats ? inRange([{ layout: name, capacity: seats }], at) : undefined
  },
  fits: hasFigure,
  join: (first, second) => [...first, ...second],
}
const LAYOUTS = [
  ..."剧院|剧场|影院|课桌|教室|宴会|酒会|鸡尾酒会|圆桌|长桌|回|回字|口字|鱼骨|岛屿|分组|董事会|会见|座谈|围坐|沙发|自助餐|U|T|V|I"
    .split("|")
    .flatMap((stem) => [..."式形型"].map((ending) => stem + ending)),
  ..."剧院|课桌|教室|宴会|酒会|圆桌|长桌|沙发围坐".split("|"),
  ...ENGLISH_LAYOUTS.split("|").flatMap((name) => [name, `${name} style`]),
]

const equipment: Kind<readonly string[]> = {
  holds: "devices, parted by marks",
  read({ text, fail }) {
    const devices = listOf(tidy(text.replaceAll("\n", ",")))
    return roomInput.shape.equipment.safeParse(devices).success ? devices : fail("equipment_too_long")
  },
  fits: (text) => /\p{L}{2}/u.test(text),
  join: (first, second) => [...new Set([...first, ...second])],
}

const timed = <Value>(holds: string, read: (text: string) => Value | null): Kind<Value> => ({
  holds,
  read: ({ text, fail }) => read(tidy(text)) ?? fail("hours_unreadable", { value: text.slice(0, 40) }),
})

function wholeMinutes(most: number): Kind<number> {
  const kind = minutes(0, most)
  return {
    ...kind,
    read(at) {
      const value = kind.read(at)
      return value && Math.round(value)
    },
  }
}

const columns = {
  venue: {
    headings:
      "场馆|场馆名称|地点|场所|所在场馆|所属场馆|所在地点|酒店|宾馆|酒店名称|宾馆名称|楼宇|大楼|楼栋|所在楼宇|所在楼栋|所在大楼|Area|Building|Site|Venue|Venue name|Hotel",
    kind: { ...line(60), names: isVenueName },
    above: true,
  },
  name: {
    headings:
      "会场|会场名称|会议室|会议室名称|房间|房间名称|厅室|厅室名称|会议厅|会议厅名称|场地|场地名称|名称|Room|Room name|Meeting room|Name|Space|Hall|Function room",
    kind: line(60),
    needed: true,
  },
  floor: { headings: "楼层|层|所在楼层|层数|Floor|Level", kind: line(20) },
  location: { headings: "位置|所在位置|具体位置|会议室位置|会场位置|Location", kind: line(200) },
  capacity: {
    headings:
      "容量|座位数|座位|可容纳人数|容纳人数|可容纳|最大人数|人数|席位|席位数|座席数|坐席数|座位数量|最大容量|最大容纳人数|最多容纳人数|可坐人数|容纳|会场容量|会议室容量|Capacity|Seats|Max capacity|Maximum capacity|Seating capacity|Max occupancy|Pax",
    kind: withRanges(capacity),
  },
  layout: {
    headings:
      "布局|摆放|摆台|形式|台型|桌型|桌形|会场布局|摆放形式|摆台形式|摆台方式|摆放方式|布置形式|布局形式|Layout|Setup style|Style|Room layout|Seating style|Configuration",
    kind: layout,
  },
  byLayout: { headings: LAYOUTS.join("|"), kind: withRanges(byLayout), several: true },
  setUpMinutes: {
    headings: "布置时间|布场时间|布置|准备时间|布场|布置时长|Set-up|Setup minutes|Set-up time",
    kind: wholeMinutes(MAX_MARGIN_MINUTES),
  },
  clearAwayMinutes: {
    headings: "清场时间|撤场时间|清场|撤场|清理时间|清场时长|Clear-away|Clear away minutes|Clear-away time",
    kind: wholeMinutes(MAX_MARGIN_MINUTES),
  },
  address: { headings: "地址|详细地址|场馆地址|Address", kind: line(120) },
  equipment: {
    headings:
      "设备|设施|设备设施|会议设备|设施设备|配套设施|配套设备|主要设备|设备配置|设备情况|Equipment|Facilities|AV",
    kind: equipment,
    several: true,
  },
  hours: {
    headings: "开放时间|可用时间|使用时间|开放时段|可用时段|Opening hours|Hours",
    kind: timed<Hours>("08:00-22:00 or 全天", readHours),
  },
  opensAt: { headings: "开放自|开门时间|开始开放|开放时间起|Opens", kind: timed("a time", readClock) },
  closesAt: { headings: "开放至|关门时间|结束开放|开放时间止|Closes", kind: timed("a time", readClock) },
  from: { headings: "出发场馆", kind: line(60) },
  to: { headings: "到达场馆", kind: line(60) },
  minutes: { headings: "场馆间路程", kind: wholeMinutes(MAX_TRAVEL_MINUTES) },
} as const satisfies Columns<unknown>

export type VenueRow = ImportRow<ValuesOf<typeof columns>>

/** A schedule or a list of people may name rooms too. */
const OF_OTHER_LISTS =
  /^(?:日期|时间|开始时间|会议|会议名称|议程|姓名|参加人员|参加范围|房号|床位|date|time|start|starttime|session|speaker|attendees|email)$/u

/** The fields that the headings of a sheet name, and whether they are those of another list. */
function headingsOf({ rows }: Table): { fields: Set<string>; isOther: boolean } {
  const vocabulary = new Vocabulary({ columns, main: "name" })
  const { headings } = firstHeader(rows, vocabulary)
  const fields = new Set(headings.flatMap(({ lower }) => vocabulary.fieldsOf(lower)))
  const hasSeats = fields.has("capacity") || fields.has("byLayout")
  const foreign = headings.filter(({ lower }) => OF_OTHER_LISTS.test(normaliseHeader(lower))).length
  return { fields, isOther: foreign > (hasSeats ? 1 : 0) }
}

/** Words that are no duration. They may have a number: "Rounds of 8". */
const namesLayout = (cell: string): boolean =>
  /\p{L}{2}/u.test(cell) &&
  !/分钟|小时|刻钟|[半一]天|[无不]需|(?<![a-z])(?:min(?:ute)?|h(?:ou)?r|day|none)s?\b/iu.test(cell)

/** Meeting rooms with their venues, and the travel times between venues on further sheets. */
export const VENUES: List<unknown, typeof columns> = {
  name: "venues",
  words: "venues.import.fields",
  action: "venues.import",
  columns,
  main: "name",
  // "Set-up" heads either the minutes that it takes or the layout.
  tell: (found) =>
    found.map((column) =>
      /^(?:(?:room )?set[ -]?up|(?:会场)?布置(?:方式)?|布场)$/i.test(column.heading) &&
      column.sample.some((cell) => typeof cell === "string" && namesLayout(cell))
        ? "layout"
        : holdsBuildings(column, found)
          ? "venue"
          : undefined,
    ),
  readStates: statesOfUse,
  takesUnnamed: true,
  sheetsDiffer: true,
  most: 20_000,
  leaving: /拆除|改[作为]|停用|不再使用|移交|退租/u,
  isGone: (remark) =>
    /^(?:已|暂时?|正在|临时)?(?:取消|停用|[停暂][止停]使用|[维检装]修|改造|禁用|不可用|关闭|报废|disabled|out of (?:use|order|service)){1,2}中?(?:$|[\s，,。；;（(])/iu.test(
      remark,
    ),
  reshape: (table, { hasMain }) =>
    travelRows(table) ?? (hasMain && headingsOf(table).isOther ? { fields: ["name"], rows: [], isSure: false } : null),
}

/** What a sheet is by its headings. Null: neither. */
export function venueSheetOf(table: Table): "rooms" | "travel" | null {
  if (travelRows(table)) return "travel"
  const { fields, isOther } = headingsOf(table)
  const describes = ["capacity", "byLayout", "venue"].some((field) => fields.has(field))
  return fields.has("name") && describes && !isOther ? "rooms" : null
}
