import { VENUES } from "@/lib/core/venues/rules/import/list"
import { type KnownVenues, planVenues } from "@/lib/core/venues/rules/import/plan"
import { readSheets } from "../read"

export const NO_VENUES: KnownVenues = { venues: [], rooms: [], travel: {}, kept: new Map() }

export const readVenues = (tables, { known = NO_VENUES, ...options } = {}) =>
  readSheets(VENUES, null, tables, { ...options, judge: (rows) => planVenues(rows, known) })

export const MEETING_ROOMS = [
  {
    title: "Meeting rooms and travel times",
    list: VENUES,
    read: readVenues,
    stored: ({ writes }) => writes.rooms,
    gone: "停用",
    clean: (row: number, pick: (below: number) => number) => ({
      venue: ["人民会堂", "云溪宾馆", "政务中心"][pick(3)],
      name: `第${"一二三四五六七八"[row]}会议室`,
      capacity: String(20 + pick(80)),
      layout: ["回形", "课桌式"][pick(2)],
      setUpMinutes: String(pick(4) * 10),
      管理员: ["何立秋", "罗小雪"][pick(2)],
    }),
  },
]
