import { MOST_ODOMETER } from "@/lib/cars/cars/schema/fleet"
import { plainOptions } from "@/lib/core/imports/rules/doubts"
import { kilometres } from "@/lib/core/imports/rules/kinds/numbers"
import type { Kind, ToldColumn } from "@/lib/core/imports/schema/list"

const reading = kilometres(0, MOST_ODOMETER)
const UNIT = { key: "car_odometer", code: "car_odometer", options: plainOptions("tenThousandKm", "km") }

/** A figure without a unit that an odometer could show in tens of thousands. */
const isSmall = (text: string): boolean =>
  /^\d{1,3}(?:\.\d+)?$/.test(text) && Number(text) > 0 && Number(text) * 10_000 <= MOST_ODOMETER

/** The contexts of files with such a figure that has a fraction. Their whole ones are in doubt too: 8 beside 12.6. */
const inDoubt = new WeakSet<object>()

/** The reading of an odometer, in whole kilometres. */
export const odometer: Kind<number, object> = {
  holds: "kilometres, or 万公里 where cell or heading says so; a figure such as 12.6 is asked about",
  survey(written, context) {
    const text = written.normalize("NFKC")
    if (isSmall(text) && !Number.isInteger(Number(text))) inDoubt.add(context)
  },
  read(at) {
    const text = at.text.normalize("NFKC").replace(/万 ?(?:km)?$/iu, "万公里")
    const isOpen = !at.isTrial && inDoubt.has(at.context) && isSmall(text) && !/万|公里|米|km/iu.test(at.remark)
    const answer = isOpen ? at.ask(UNIT) : "km"
    if (answer === undefined) return undefined
    const remark = answer === "tenThousandKm" || at.remark.includes("万") ? "万公里" : at.remark
    const km = reading.read({ ...at, text, remark })
    if (km === undefined) return undefined
    at.show(String(Math.floor(km)))
    return Math.floor(km)
  },
}

/** Headings that do not say whether a reading is the first or the last of its trip. */
export const READINGS =
  "里程表读数|里程读数|里程表|公里表读数|公里表|码表读数|码表|仪表读数|表显里程|起止里程|起止公里数"

/** A reading of a trip. Figures of its size are asked about under any heading. */
export const tripReading: Kind<number, object> = { ...odometer, betrays: (text) => /^[1-9]\d{4,5}$/.test(text) }

const SIDE = /(?:里程|公里|读数|码表|表码)[^/(]{0,6}[/(]([^/()]{1,4})\)?$/u
const OUT = /^(?:[出起始初前]|出[车发场库]|起[始点]|[开初]始|发车)[前时数码]?$/u
const IN = /^(?:[回止终末后返收归讫入]|[回收][车场库]|返回|归队|入[场库]|[终截]止|终点|结束|到达)[后时数码]?$/u

/** Finds a pair such as 出 and 回 under or behind a heading of readings. */
export function tellReadings(columns: readonly ToldColumn[]): (string | undefined)[] {
  const uses = columns.map(({ upper, heading }) => {
    const text = `${upper}/${heading}`.normalize("NFKC").replace(/\s|\((?:万?公里|千米|km)\)/giu, "")
    const side = SIDE.exec(text)?.[1] ?? ""
    return OUT.test(side) ? "outKm" : IN.test(side) ? "inKm" : undefined
  })
  return uses.filter(Boolean).sort().join() === "inKm,outKm" ? uses : []
}
