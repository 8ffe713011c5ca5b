import { whenReader } from "@/lib/kernel/sheets/time-cells"
import { GUESTS } from "@/lib/logistics/lodging/rules/import/guests"
import { planRooms } from "@/lib/logistics/lodging/rules/import/plan"
import { planGuests } from "@/lib/logistics/lodging/rules/import/plan-guests"
import { HOTEL_ROOMS } from "@/lib/logistics/lodging/rules/import/rooms"
import { situationOf } from "@/lib/logistics/lodging/rules/situation"
import { person } from "../../plain"
import { readSheets } from "../read"

const NAMES = ["郝守仁", "邵德昌", "魏雅瑶", "欧阳志远", "岳文斌", "戚永年", "潘国强", "苗桂芳"]
const HOTELS = ["云溪宾馆", "青禾宾馆", "东湖饭店"]

/** An event with these people and hotels, and by default no rooms yet. */
function eventWith({
  people = NAMES.map((name) => person(name, { name, sex: "MALE" })),
  hotels = [],
  rooms = [],
  stays = [],
  needs = [],
  event = { startsOn: "2026-03-10", endsOn: "2026-03-20" },
}) {
  const wishes = { entered: [], groups: [], receipts: [], rule: { upToRank: 0, titles: [] } }
  const lodging = {
    participants: people,
    hotels: hotels.map((name) => ({ id: name, name })),
    rooms,
    stays,
    needs,
    bill: [],
    taken: [],
    wishes,
  }
  const kept = { rooms: new Map(), needs: new Map() }
  const situation = situationOf(lodging, people, "2026-03-01")
  return {
    lodging,
    situation,
    kept,
    event,
    participants: people,
    away: new Set(),
    unnamedHotel: "宾馆",
    exportedGroups: ({ groupName }) => [groupName || "出席"],
  }
}

export const readHotelRooms = (tables, options = {}) =>
  readSheets(HOTEL_ROOMS, null, tables, { ...options, judge: (rows) => planRooms(rows, eventWith(options)) })

export function readGuests(tables, options = {}) {
  const now = eventWith(options)
  const context = { today: "2026-03-01", when: whenReader(), event: now.event, seen: {} }
  return readSheets(GUESTS, context, tables, { ...options, judge: (rows) => planGuests(rows, context, now) })
}

const plain = (record) => ({ ...record, keptColumns: record.keptColumns.map(({ text }) => text).sort() })

export const LODGING = [
  {
    title: "Hotel rooms",
    list: HOTEL_ROOMS,
    read: readHotelRooms,
    stored: ({ writes }) => writes.rooms.map(plain),
    gone: "维修中",
    clean: (row: number, pick: (below: number) => number) => ({
      hotel: HOTELS[pick(3)],
      room: String(301 + row),
      beds: String(1 + pick(3)),
      price: String(200 + pick(90)),
      朝向: ["朝南", "朝北"][pick(2)],
    }),
  },
  {
    title: "Guests and their rooms",
    list: GUESTS,
    read: readGuests,
    stored: ({ writes }) => [...writes.guests, ...writes.needs.map(plain)],
    gone: "不住宿",
    clean: (row: number, pick: (below: number) => number) => ({
      hotel: HOTELS[pick(3)],
      room: String(301 + row),
      name: NAMES[row],
      arrives: `2026-03-${["01", "09", "10"][pick(3)]}`,
      leaves: `2026-03-${["13", "20", "30"][pick(3)]}`,
      车牌: `浙A${1000 + pick(900)}`,
    }),
  },
]
