import { numberOf } from "@/lib/kernel/chinese-number"
import { LABEL_LIMIT } from "../schema"

/** Some programs write the whole number 312 as 312.0. */
const plain = (text: string): string =>
  text
    .normalize("NFKC")
    .replace(/\s+/gu, " ")
    .trim()
    .replace(/^(\d+)\.0$/, "$1")

/** What a hotel's name or a room's number is compared by. The ledger's `hotel_room_key` does the same. */
export const labelKey = (label: string): string => label.replaceAll(" ", "").toLowerCase()

export const roomKey = (hotel: string, number: string): string => labelKey(`${hotel}/${number}`)

/** 312房, 312室 and ３１２ are 312. */
export const roomNumberOf = (text: string): string => plain(text).replace(/(?<=\d) ?(?:号?房间?|室|号)$/u, "")

/** 3楼, 三层 and 3F are 3. Without a floor it is what stands before the last two digits of the room's number. */
export function floorOf(text: string, number: string): string {
  const floor = plain(text)
  if (floor === "") return /^(.+?)-?\d\d$/.exec(number)?.[1]?.replace(/^0(?=\d)/, "") ?? "1"
  const [, figure] = /^第?(\d+|[一二三四五六七八九十]+) ?(?:楼|层|楼层|f)?$/iu.exec(floor) ?? []
  return (figure && numberOf(figure)?.replace(/^0(?=\d)/, "")) || floor
}

const LONGEST_RANGE = 200

/** "301-303、305" is four numbers, and "2-301" one. Null for a range that runs backwards or is too long, and for too long a number. */
export function roomNumbersIn(text: string): string[] | null {
  const numbers: string[] = []
  const parts = plain(text)
    .replace(/ ?[-~—–至到] ?/gu, "-")
    .split(/[ ,、;。]+/u)
  for (const part of parts.filter((piece) => piece !== "").map(roomNumberOf)) {
    const [, prefix, first = "", last = ""] = /^(\D*|\d+-)(\d+)-(?:\1)?(\d+)$/u.exec(part) ?? []
    const count = Number(last) - Number(first) + 1
    if (part.length > LABEL_LIMIT) return null
    if (prefix === undefined || first.length < last.length - 1) numbers.push(part)
    else if (count < 1 || count > LONGEST_RANGE) return null
    else
      for (let at = 0; at < count; at++) numbers.push(prefix + String(Number(first) + at).padStart(first.length, "0"))
  }
  return numbers.length > 0 ? [...new Set(numbers)] : null
}
