import { tick } from "@/lib/core/imports/rules/kinds/choice"
import { label, words } from "@/lib/core/imports/rules/kinds/text"
import type { ImportRow } from "@/lib/core/imports/rules/row"
import type { Kind } from "@/lib/core/imports/schema/list"
import { KEEP } from "@/lib/core/imports/schema/preview"
import { numberOf } from "@/lib/kernel/chinese-number"
import { textOf } from "@/lib/kernel/sheets/sheet"
import { LABEL_LIMIT, MOST_BEDS, NAME_LIMIT } from "../../schema"
import { roomNumberOf, roomNumbersIn } from "../labels"

export function countIn(text: string, units: string): number | null {
  const [, figure] =
    new RegExp(`^(\\d{1,4}|[零一二两三四五六七八九十]{1,3})(?:\\.0+)? ?(?:${units})?$`, "iu").exec(
      text.normalize("NFKC"),
    ) ?? []
  const number = figure && numberOf(figure)
  return number ? Number(number) : null
}

export function bedsOfKind(kind: string): number | null {
  const [, figure] = /([\d一二两三四五六七八])\s?(?:人|床)/u.exec(kind.normalize("NFKC")) ?? []
  if (figure) return countIn(figure, "")
  if (/单人?间|单人房|大床|套[房间]|单标|[标豪商普大]单|[豪商普行大小]套|single|suite|king|queen/iu.test(kind)) return 1
  if (/三标|标三/u.test(kind)) return 3
  if (/标[准间双房]|双[人床间]|[双豪商普]标|[豪商普]双|twin|double|standard/iu.test(kind)) return 2
  return /triple/i.test(kind) ? 3 : null
}

/** The parts of a row's remarks, each with the position of its column. */
export const remarksOf = <Values>({ source, line }: ImportRow<Values>): { text: string; position: number }[] =>
  source.columns.flatMap(({ heading, use }, position) =>
    use === KEEP && /备注|说明|要求|需求|remark|note/iu.test(heading)
      ? textOf(line.cells[position])
          .split(/[，,；;。、\n]/u)
          .map((text) => ({ text: text.trim(), position }))
      : [],
  )

const STEP_FREE = /^(?:[有带为]|需要?(?:安排)?)?(?:无障碍(?:房间?|客房|设施|卫生间)?|(?:坐|使用)?轮椅|accessible)$/iu

/** True if a remark says so and no more. 非无障碍 and 近无障碍电梯 do not. */
export function stepFreeByRemark(row: ImportRow<{ stepFree?: boolean }>): true | undefined {
  if (!remarksOf(row).some(({ text }) => STEP_FREE.test(text))) return undefined
  row.show("stepFree", [{ word: "importer.options.yes" }])
  return true
}

/** The hotel that a title or the name of a sheet begins with. */
export const hotelIn = (text: string): string | undefined =>
  /(?:^|[\s（(：:—])(?:20\d\d年度?)?([\p{L}\d]{2,12}?(?:宾馆|酒店|饭店|招待所|山庄|大厦))/u.exec(
    text.slice(0, 200),
  )?.[1]

const beds: Kind<number> = {
  holds: "a number of beds, or a kind of room",
  read({ text, fail }) {
    const value = text.slice(0, NAME_LIMIT)
    const count = countIn(value, "[张个]?床位?|[张个人]|beds?") ?? bedsOfKind(value)
    return count !== null && count <= MOST_BEDS ? count : fail("beds_unreadable", { value, most: MOST_BEDS })
  },
}

/** 301-305 is five rooms. 3-10 and 1号楼 301 are one each, because the rooms of a range have three figures or more. */
const roomNumbers: Kind<readonly string[]> = {
  holds: "the number of a room, or several: 301-305、308",
  read({ text, fail, show }) {
    if (text.length > 2000) return fail("too_long", { limit: 2000 })
    const several = roomNumbersIn(text)
    if (!several && /\d{3} ?[-~～—–至到] ?\D?\d{3}/u.test(text)) return fail("room_range", { value: text.slice(0, 40) })
    const isSeveral = several && several.length > 1 && several.every((number) => /\d{3}/.test(number))
    const numbers = isSeveral ? several : [roomNumberOf(text)]
    if (numbers.some(({ length }) => length > LABEL_LIMIT)) return fail("too_long", { limit: LABEL_LIMIT })
    show(...numbers)
    return numbers
  },
  fits: () => true,
}

/** The columns that say where a room is, and what it is like. */
export const PLACE_COLUMNS = {
  hotel: {
    headings:
      "宾馆|酒店|宾馆名称|酒店名称|住宿地点|驻地|住地|饭店|招待所|住宿宾馆|住宿酒店|入住宾馆|入住酒店|所在宾馆|所在酒店|所属宾馆|所属酒店|Hotel name|Hotel",
    kind: { ...words(NAME_LIMIT), names: (text: string) => hotelIn(text) === text },
    above: true,
  },
  building: { headings: "楼号|楼栋|楼座|楼宇|栋|幢|栋号|楼栋号|所在楼栋|Building", kind: label(LABEL_LIMIT) },
  floor: {
    headings: "楼层|层|层数|楼|所在楼层|Floor|Level",
    kind: { ...label(LABEL_LIMIT), names: (text: string) => /^[\d一二三四五六七八九十]{1,3}[楼层]$/u.test(text) },
    above: true,
  },
  room: {
    headings:
      "房号|房间号|房间号码|房间编号|客房号|客房号码|客房编号|门牌号|房间|客房|入住房号|入住房间|Room|Room number|Room no",
    kind: roomNumbers,
  },
  beds: { headings: "床位|床位数|床数|床位数量|床|可住人数|容纳人数|人数|容量|Beds|Capacity", kind: beds },
  kind: { headings: "房型|房间类型|客房类型|房间类别|类型|Room type|Type", kind: words(NAME_LIMIT) },
  stepFree: {
    headings:
      "无障碍|是否无障碍|无障碍房|无障碍客房|无障碍房间|无障碍设施|无障碍需求|需要无障碍|是否需要无障碍|是否无障碍房|是否无障碍房间|是否无障碍客房|轮椅|Step-free|Accessible|Wheelchair",
    kind: tick("needed", (text) =>
      /^普通(?:房间?)?$/u.test(text)
        ? false
        : /^(?:需要?)?(?:无障碍(?:房间?|客房)?|轮椅|accessible)$/iu.test(text) || undefined,
    ),
  },
} as const
