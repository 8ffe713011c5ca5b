import { MOST_ODOMETER } from "@/lib/cars/cars/schema/fleet"
import { plainOptions } from "@/lib/core/imports/rules/doubts"
import { kilometres } from "@/lib/core/imports/rules/kinds/numbers"
import type { Kind } from "@/lib/core/imports/schema/list"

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
