import type { FileNote } from "@/lib/kernel/file-note"
import { groupedBy } from "@/lib/kernel/grouped"
import type { FileRoom, ImportProblem } from "./types"

/** The venue of rooms in the office's own building. */
const OWN_VENUE = "机关"

const NUMERAL = "[\\d一二三四五六七八九十两]"
const FLOOR = `(?:地下|负|第|-|B)?${NUMERAL}{1,3}\\s?(?:楼|层|F\\b)`
const BUILDING = "楼|大厦|中心|馆|酒店|饭店|山庄|招待所|[会礼]堂|大院|党校|[栋幢]|[A-Z]座|hotel|building|cent(?:re|er)"
const FIRST_FLOOR = new RegExp(`${FLOOR}|[顶底]楼`, "iu")
const UP_TO_BUILDING = new RegExp(`^.*(?:${BUILDING})`, "iu")

/** 办公楼三楼 → 办公楼 and 三楼. 二楼东侧 has no building. */
export function splitLocation(text: string): { building: string; rest: string } {
  const floorAt = text.search(FIRST_FLOOR)
  const building = UP_TO_BUILDING.exec(floorAt < 0 ? text : text.slice(0, floorAt))?.[0] ?? ""
  return { building, rest: text.slice(building.length).replace(/^[\s,、·/-]+(?!\d+[楼层F])|^[\s,、·/]+/u, "") }
}

/** Words of titles, and of the names that programs give to sheets and files. */
const TITLE_WORD = new RegExp(
  "会议室|会场|房间|场地|场馆|一览|清单|名单|台账|明细|汇总|列表|信息|情况|模板|数据|导[入出]|粘贴|副本|新建|未命名|无标题|工作簿|文档|附件|表格|表[\\s\\d一二三四五()]*$|" +
    "(?<![a-z])(?:sheet|table|(?:work)?book|room|venue|list|data|pasted|untitled|export|import|copy|file)s?(?![a-z])",
  "iu",
)

/** The venue that a sheet or a file is named after: 云溪宾馆, also in 云溪宾馆会议室一览表. "" for Sheet1, 会议室一览表 or 三楼. */
export function venueOfSheet(sheet: string): string {
  const name = sheet.trim()
  const titleAt = name.search(TITLE_WORD)
  if (titleAt >= 0) return splitLocation(name.slice(0, titleAt)).building
  return /\p{L}/u.test(name.replace(FIRST_FLOOR, "")) ? name : ""
}

type KnownRoom = { name: string; venueName: string }
type PlacedRooms = { rooms: FileRoom[]; notes: FileNote[]; problems: ImportProblem[] }

/**
 * Gives a venue to the rooms for which the file names none: the one that has a room of that name, or else the office's own. Among
 * several, the office's own counts, then the one with most rooms of the file. A room is left out when that does not decide.
 */
export function placeRooms(rooms: readonly FileRoom[], known: readonly KnownRoom[]): PlacedRooms {
  const namesakes = groupedBy(known, ({ name }) => name)
  const venuesOf = ({ name }: FileRoom): string[] => (namesakes.get(name) ?? []).map(({ venueName }) => venueName)
  const votes = groupedBy(rooms.filter(({ venue }) => venue === "").flatMap(venuesOf), (venue) => venue)
  const votesFor = (venue: string): number => votes.get(venue)?.length ?? 0
  const likeliest = (room: FileRoom): string[] => {
    const venues = venuesOf(room)
    // An office may have a venue with the whole name of the sheet, whose rooms must not be made again.
    if (room.venueInferred && !venues.includes(room.venue) && venues.includes(room.sheet.trim()))
      return [room.sheet.trim()]
    if (room.venue !== "") return [room.venue]
    if (venues.length === 0 || venues.includes(OWN_VENUE)) return [OWN_VENUE]
    const most = Math.max(...venues.map(votesFor))
    return venues.filter((venue) => votesFor(venue) === most)
  }
  const placed: FileRoom[] = []
  const assumed: FileRoom[] = []
  const problems: ImportProblem[] = []
  for (const room of rooms) {
    const [venue = OWN_VENUE, ...others] = likeliest(room)
    const { sheet, row, name } = room
    const moved = venue !== room.venue
    const isThere = (other: FileRoom): boolean => other.venue === venue && other.name === name
    if (others.length > 0) problems.push({ sheet, row, field: "venue", code: "venue_unclear", value: name })
    else if (moved && (rooms.some(isThere) || assumed.some(isThere)))
      problems.push({ sheet, row, field: "name", code: "room_twice", value: name })
    else {
      placed.push({ ...room, venue })
      if (moved) assumed.push({ ...room, venue })
    }
  }
  const notes = [...groupedBy(assumed, ({ venue }) => venue)].map(
    ([venue, own]): FileNote => ({
      code: "venue_assumed",
      data: { venue, rooms: { list: own.map(({ name }) => name) } },
    }),
  )
  return { rooms: placed, notes, problems }
}
