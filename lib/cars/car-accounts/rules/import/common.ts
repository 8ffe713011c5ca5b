import { plainOptions, yesOrNoWord } from "@/lib/core/imports/rules/doubts"
import type { KnownPerson } from "@/lib/core/imports/rules/persons"
import type { ImportRow } from "@/lib/core/imports/rules/row"
import { writtenIn } from "@/lib/core/imports/rules/row"
import type { Kind } from "@/lib/core/imports/schema/list"
import type { Change, Shown } from "@/lib/core/imports/schema/preview"
import { splitAnnotation } from "@/lib/core/names/rules/normalise"

export const IMPORTED_LISTS = ["vehicles", "places", "trips"] as const
export type ImportedList = (typeof IMPORTED_LISTS)[number]
/** The most rows of one file. */
export const MOST_IMPORTED_ROWS = 5000

/** What the three lists declare alike. */
export const OF_CARS = {
  words: "carAccounts.columns",
  action: "car_register.import",
  most: MOST_IMPORTED_ROWS,
} as const
export const PLATE_HEADINGS =
  "车牌号|车牌号码|车牌|号牌号码|号牌|牌照号|牌照|车辆牌照|车辆号牌|车辆牌号|Plate|Number plate"
export const DRIVER_HEADINGS =
  "司机|驾驶员|司机姓名|驾驶员姓名|驾驶人|驾驶人员|专职司机|专职驾驶员|固定司机|固定驾驶员|Driver"
export const FROM_HEADINGS = "出发地|起点|出发地点|始发地|上车地点|起始地点|From"

/** Names are the same however they are spaced, and in whatever width or case. */
export const plainKey = (name: string): string =>
  name
    .normalize("NFKC")
    .replace(/[\s·•.-]/g, "")
    .toUpperCase()

/** "崔毅、高远 何秀珍". A space inside a Chinese name of two characters, or in a Latin name, divides nothing. */
export const namesIn = (text: string): string[] =>
  text.split(/[、,，;；/+＋]|(?<=\p{Script=Han}{2})\s+(?=\p{Script=Han})/u).flatMap((name) => name.trim() || [])

const NO_DRIVER =
  /^(?:[无不非未]固定|轮[流班换值]|机动|待定|未定|暂缺|空缺|自驾|临时|统一(?:调度|调配|安排)|[未无暂]{1,2}(?:配备?|专职|专人|安排)?)(?:驾驶员?|司机|安排|调派|人员)?$/u

const PHONE_BESIDE =
  /[\s/／、,，:：(（]{0,3}(?:(?:电话|手机)[:：]?)?(\d[\d -]{5,16}\d)[)）]?(?=(?: ?[(（][^(（)）]{1,12}[)）])?$)/u

/** The number behind a driver's name, in a column such as 司机及电话. */
export const phoneBeside = (text: string): string | undefined => PHONE_BESIDE.exec(text.slice(0, 40))?.[1]

/** One driver's name. 无固定 is nobody. */
export const driverName: Kind<string> = {
  holds: "one name, perhaps with a number behind it, or 无固定",
  read({ text: written, fail, show, keep }) {
    if (written.length > 40) return fail("too_long", { limit: 40 })
    const text = written.replace(PHONE_BESIDE, "")
    const { name, annotation } = splitAnnotation(text)
    if (annotation !== "") keep?.("司机附注", annotation)
    if (NO_DRIVER.test(name)) return void show({ word: "carAccounts.import.noDriver" })
    if (namesIn(name).length > 1 || namesIn(text.replace(/[（(][^（(）)]*[）)]/gu, "")).length > 1)
      return fail("car_one_driver")
    if (name !== written) show(name)
    return name || fail("empty_name")
  },
  fits: (text) => /\p{L}/u.test(text),
}

/** Unlike a blank cell, 无固定 says that there is none. */
export const saysNoDriver = <Values>(row: ImportRow<Values>): boolean =>
  NO_DRIVER.test(splitAnnotation(writtenIn(row, "driver")).name)

/** What a ledger calls the office and the riders as payers. */
export const THE_OFFICE_WORDS = /^(?:机关|机关经费|办公室|公务|公用|office|the office)$/i
export const OWN_PAYERS = /^(?:本人|个人|包干|乘车人)/

const OWN_OFFICE = /^(?:[本我]?(?:机关|单位)(?:大院|院内)?|人大机关|本部|办公室|办公楼|车队|车库|office|base)$/iu

/** What an office calls its own seat. */
export const isOwnOffice = (name: string): boolean => OWN_OFFICE.test(plainKey(name))

/** The base in place of a name that no place has, which is stated. */
export function asBase<Values>(
  row: ImportRow<Values>,
  field: keyof Values & string,
  name: string,
  base: string,
): string {
  const doubt = { key: `car_base:${name}`, code: "car_base", data: { name, base }, options: plainOptions("yes", "no") }
  return row.ask(field, { ...doubt, assumed: "yes" }) === "yes" ? base : name
}

/** A driver as a question offers them. Of their number it shows only the end. `persons`: those of the directory, for the unit. */
export function offeredDriver(
  { personId: id, name, phone }: Readonly<Record<"personId" | "name" | "phone", string>>,
  persons: readonly KnownPerson[],
): KnownPerson {
  const units = persons.find((person) => person.id === id)?.belongs ?? []
  const label = [name, ...units, phone && `…${phone.slice(-4)}`].filter(Boolean).join(" ")
  return { id, name, phone, belongs: [], label }
}

type Value = string | number | boolean | null | undefined
type Values = Readonly<Record<string, Value>>

/** The values that a row gives. A blank cell changes nothing. */
export function given<Of extends Values>(values: Of): { [Field in keyof Of]?: Exclude<Of[Field], undefined> } {
  const kept = {}
  for (const [field, value] of Object.entries(values)) if (value !== undefined) Object.assign(kept, { [field]: value })
  return kept
}

function shown(field: string, value: Value): Shown {
  if (typeof value === "boolean") return yesOrNoWord(value)
  return field === "kind" ? { word: `carAccounts.vehicleKinds.${value}` } : String(value ?? "")
}

export const changesTo = (before: Values, after: Values): Change[] =>
  Object.entries(after)
    .filter(([field, value]) => value !== undefined && value !== before[field])
    .map(([field, value]) => ({
      label: { word: `${OF_CARS.words}.${field}` },
      from: shown(field, before[field]),
      to: shown(field, value),
    }))
