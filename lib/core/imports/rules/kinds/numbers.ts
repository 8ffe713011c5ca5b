import { compactText } from "@/lib/kernel/compact-text"
import { fenOf } from "@/lib/kernel/money"
import { minutesIn } from "@/lib/kernel/when/length"
import type { CellAt, Kind } from "../../schema/list"

const NUMBER = /^(?:约|共|≈)?(\d{1,3}(?:,\d{3}){1,3}|\d{1,12})(\.\d{1,20})?(\D{0,8}?)(?:左右)?$/u

/** `units`: what each word is worth in the unit that is stored. */
type Measure = {
  readonly holds: string
  readonly units: Readonly<Record<string, number>>
  readonly least: number
  readonly most: number
  readonly isWhole?: true
  /** Reads a cell that is more than a figure and a unit. */
  readonly spoken?: (text: string) => number | null
}

/** The worth of the unit that a heading names: 车程（小时）. The longest word counts, so 万元 is not 元. */
function worthAbove({ remark }: CellAt<unknown>, units: Measure["units"]): number {
  const [word] = Object.keys(units)
    .filter((each) => remark.toLowerCase().includes(each))
    .sort((a, b) => b.length - a.length)
  return units[word ?? ""] ?? 1
}

/** A number with a unit, which stands in its cell or else in its heading. */
export const quantity = ({ holds, units, least, most, isWhole, spoken }: Measure): Kind<number> => ({
  holds,
  read(at) {
    const plain = compactText(at.text)
    const [, whole, part = "", unit = ""] = NUMBER.exec(plain) ?? []
    const worth = unit === "" ? worthAbove(at, units) : Object.hasOwn(units, unit) ? units[unit] : undefined
    const exact = whole && worth ? Number(whole.replaceAll(",", "") + part) * worth : (spoken?.(plain) ?? null)
    const value = exact === null ? null : Number(exact.toFixed(6))
    if (value === null || (isWhole && !Number.isInteger(value)))
      return at.fail("number_unreadable", { value: at.text.slice(0, 40) })
    if (value < least || value > most) return at.fail("number_outside", { value: at.text, least, most })
    at.show(String(value))
    return value
  },
})

/** So many people, seats or beds. `words`: what may follow the figure, parted by bars. */
export const count = (words: string, least: number, most: number): Kind<number> =>
  quantity({
    holds: "a whole number",
    units: Object.fromEntries(words.split("|").map((word) => [word, 1])),
    least,
    most,
    isWhole: true,
  })

export const minutes = (least: number, most: number): Kind<number> =>
  quantity({
    holds: "minutes, or hours where cell or heading says so",
    units: { 分钟: 1, 分: 1, min: 1, mins: 1, minutes: 1, 小时: 60, 时: 60, h: 60, hours: 60 },
    least,
    most,
    spoken: minutesIn,
  })

export const kilometres = (least: number, most: number): Kind<number> =>
  quantity({
    holds: "kilometres, or another unit where cell or heading says so",
    units: { 公里: 1, 千米: 1, km: 1, 米: 0.001, 万公里: 10_000, 万千米: 10_000, 华里: 0.5 },
    least,
    most,
  })

/** An amount, in fen. A merged cell counts once, and the amounts of several columns add up. */
export const money = (mostFen: number): Kind<number> => ({
  holds: "an amount in yuan, or in 万元 where cell or heading says so",
  read(at) {
    const [, figure] = /^([\d.]{1,12}) ?万元?$/u.exec(at.text) ?? []
    const isLarge = figure !== undefined || (/万元/u.test(at.remark) && /^[\d.]{1,12}$/.test(at.text))
    const fen = fenOf(isLarge ? (Number(figure ?? at.text) * 10_000).toFixed(2) : at.text)
    if (fen === null || fen < 0 || fen > mostFen) return at.fail("amount_unreadable", { value: at.text.slice(0, 40) })
    at.show(String(fen / 100))
    return fen
  },
  join: (first, second) => first + second,
  once: true,
})
