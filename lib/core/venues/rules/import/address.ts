import { withoutEnd } from "@/lib/kernel/gaps"

const NUMERAL = "[\\d一二三四五六七八九十两]"
const FLOOR = `(?:地下|负|第|-|B)?${NUMERAL}{1,3}\\s?(?:楼|层|F\\b)`
const BUILDING = "楼|大厦|中心|馆|酒店|饭店|山庄|招待所|[会礼]堂|大院|党校|[栋幢]|[A-Z]座|hotel|building|cent(?:re|er)"
export const FIRST_FLOOR = new RegExp(`${FLOOR}|[顶底]楼`, "iu")
const UP_TO_BUILDING = new RegExp(`^.*(?:${BUILDING})`, "iu")

/** 办公楼三楼 → 办公楼 and 三楼. 二楼东侧 has no building. */
export function splitLocation(text: string): { building: string; rest: string } {
  const floorAt = text.search(FIRST_FLOOR)
  const building = UP_TO_BUILDING.exec(floorAt < 0 ? text : text.slice(0, floorAt))?.[0] ?? ""
  return { building, rest: text.slice(building.length).replace(/^[\s,、·/-]+(?!\d+[楼层F])|^[\s,、·/]+/u, "") }
}

/** 人民路1号五楼东侧 → the site 人民路1号, and 五楼东侧 within it. */
export function splitAddress(address = ""): { site: string; within: string } {
  const floorAt = address.search(FIRST_FLOOR)
  if (floorAt < 0) return { site: address, within: "" }
  return { site: withoutEnd(address.slice(0, floorAt), /[\s,，、·/]/u), within: address.slice(floorAt) }
}
