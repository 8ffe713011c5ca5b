import { LICENCES, type Licence, MOST_SEATS } from "@/lib/cars/cars/schema/fleet"
import { tick } from "@/lib/core/imports/rules/kinds/choice"
import { anyDay, type DayContext } from "@/lib/core/imports/rules/kinds/day"
import { count } from "@/lib/core/imports/rules/kinds/numbers"
import { phones } from "@/lib/core/imports/rules/kinds/phone"
import { label, words } from "@/lib/core/imports/rules/kinds/text"
import type { Columns, Kind, List } from "@/lib/core/imports/schema/list"
import { DRIVER_HEADINGS, driverName, OF_CARS, PLATE_HEADINGS } from "./common"
import { odometer } from "./odometer"

/** The last day of a validity. Inspections are valid to the end of a month, and some licences for ever. */
const until: Kind<string, DayContext> = {
  holds: "a day, a month, or 长期",
  read: (at) => (/^(?:长期|永久)(?:有效)?$/.test(at.text) ? "" : anyDay({ edge: "last" }).read(at)),
}

const licence: Kind<Licence> = {
  holds: "a class of licence; of several, the one that allows most",
  read: ({ text, fail }) =>
    LICENCES.findLast((known) => text.normalize("NFKC").toUpperCase().includes(known)) ??
    fail("unknown_value", { value: text.slice(0, 30) }),
}

const isHired = (text: string): boolean | undefined =>
  /^(?:租|外租|社会)/.test(text)
    ? true
    : /^(?:自有|自购|在编|公务|公车|机要|应急|执法|特种|老干部)/.test(text)
      ? false
      : undefined

const seats = (least: number): Kind<number> => count("座|人|个|座位", least, MOST_SEATS)

/** 6+1 are six passengers and the driver. */
const withDriver: Kind<number> = {
  holds: "a whole number, or 6+1",
  read(at) {
    const [, passengers] = /^(\d{1,2})[+＋]1$/u.exec(at.text) ?? []
    return seats(2).read(passengers ? { ...at, text: String(Number(passengers) + 1) } : at)
  },
}

const DRIVERS_PHONES = ["司机", "驾驶员", "驾驶人", "驾驶人员"]
  .flatMap((driver) => ["电话", "手机", "手机号码", "联系电话", "联系方式"].map((phone) => driver + phone))
  .join("|")

const columns = {
  vehicle: { headings: "车辆|车辆名称|车辆编号|车号|自编号|名称|Vehicle|Car", kind: label(30), needed: true },
  plate: {
    headings: PLATE_HEADINGS,
    kind: { ...label(20), betrays: (text: string) => /^\p{sc=Han}[A-Z][ ·•.-]?[A-Z\d]{5,6}$/u.test(text) },
  },
  kind: {
    headings: "车型|车辆类型|类型|车辆种类|车辆类别|Kind|Type",
    fallback: "厂牌型号|品牌型号|车辆品牌型号|车辆型号|车辆品牌|厂牌|品牌|型号",
    kind: words(200),
  },
  passengers: { headings: "乘客座位|可乘人数|可坐人数|乘客数|Passenger seats", kind: seats(1) },
  seats: { headings: "座位数|座位|座数|Seats", kind: seats(1) },
  capacity: {
    headings: "核载人数|核载|核定载客|核定载人数|核定载客人数|核定座位|荷载人数|准乘人数|Capacity",
    kind: withDriver,
  },
  odometer: {
    headings:
      "当前里程|现有里程|目前里程|现里程|当前里程数|当前公里数|当前读数|里程表读数|表显里程|累计里程|累计行驶里程|已行驶里程|已行驶|已行驶公里|已行驶公里数|累计行驶|行驶总里程|总里程|Present mileage|Mileage",
    kind: odometer,
  },
  hired: { headings: "租用|是否租用|是否租赁|车辆来源|车辆性质|Hired", kind: tick(undefined, isHired) },
  onCall: { headings: "值班应急|应急用车|值班用车|On call", kind: tick() },
  retired: { headings: "停用|是否停用|Retired", kind: tick() },
  inspectionUntil: {
    headings:
      "年检有效期至|年检到期|年检有效期|检验有效期|检验有效期至|年检到期日|年检到期时间|年审到期|年审有效期|年检|年审|Inspection until",
    kind: until,
  },
  insuranceUntil: {
    headings: "保险有效期至|保险到期|保险有效期|保险期限|保险到期日|保险到期时间|保险止期|Insurance until",
    kind: until,
  },
  driver: { headings: `${DRIVER_HEADINGS}|姓名`, kind: driverName },
  phone: {
    headings: `电话|联系电话|${DRIVERS_PHONES}|手机|手机号|手机号码|联系方式|Phone`,
    kind: phones,
    several: true,
  },
  licence: { headings: "准驾车型|驾照类型|驾驶证类型|驾照|Licence class", kind: licence },
  licenceUntil: { headings: "驾驶证有效期至|驾驶证有效期|驾照有效期|驾照到期|驾驶证到期|Licence until", kind: until },
  note: { headings: "备注|说明|Note", kind: label(200) },
} as const satisfies Columns<DayContext>
export type FleetColumns = typeof columns

export const isScrapped = (text: string): boolean =>
  /^(?:[该此]车)?(?:已于?[\d.年月日-]{0,11})?(?:报废|处置|拍卖|调出|上缴|注销)(?:车辆)?(?:$|[，,。；;（(])/u.test(text)

/** Vehicles with their drivers, or drivers alone. */
export const FLEET: List<DayContext, FleetColumns> = {
  ...OF_CARS,
  name: "vehicles",
  columns,
  main: "vehicle",
  otherMains: ["plate", "driver"],
  derived: "常驾|Usually drives",
  leaving: /报废|(?<!应急)处置|拍卖|变卖|出售|调出|调拨|划转|移交|上缴|注销|封存|退租/u,
  isGone: isScrapped,
  judgesRemark: true,
}
