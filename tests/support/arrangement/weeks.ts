import type { MeetingPlan, ScopeItem } from "@/lib/core/meetings/schema"
import { usualWord } from "@/lib/core/meetings/schema/kinds"
import { toMinutes } from "@/lib/kernel/interval"
import { instantOf } from "@/lib/kernel/zoned"
import type { ConflictPlan } from "@/lib/schedule/conflicts/schema"
import { person, room } from "../plain"

const ZONE = "Asia/Shanghai"
const FIRST = 11

/** Minutes of a clock time on the first, second … day of a made-up week. */
export const weekTime = (day: number, clock: string): number =>
  toMinutes(instantOf(`2027-01-${FIRST + day}`, clock, ZONE) ?? new Date(0))

/** Who attends: everybody, the presidium, the heads, the staff. */
const WHO: Readonly<Record<string, Omit<ScopeItem, "role">>> = {
  all: { kind: "CATEGORY", ref: "DEPUTY", participationId: null },
  presidium: { kind: "PRESIDIUM", ref: "", participationId: null },
  heads: { kind: "HEADS", ref: "", participationId: null },
  staff: { kind: "CATEGORY", ref: "STAFF", participationId: null },
}

/**
 * A made-up week. Each line: day, time, kind, who, room, and after them "in" its parent or "after" another meeting. `who` =
 * "groups": one meeting for each delegation, side by side in rooms of their own.
 */
type Week = { name: string; delegations: number; each: number; lines: readonly string[] }

const WEEKS: readonly Week[] = [
  {
    name: "a town, everything from the first morning",
    delegations: 6,
    each: 12,
    lines: [
      "1 09:00-09:40 PREPARATORY all hall",
      "1 09:50-10:20 PRESIDIUM presidium stage",
      "1 10:40-11:30 PLENARY all hall",
      "1 15:00-17:00 DELEGATION groups",
      "2 09:00-11:00 PLENARY all hall",
    ],
  },
  {
    name: "a county, a chain said by hand",
    delegations: 9,
    each: 25,
    lines: [
      "1 10:00-10:40 PREPARATORY all hall",
      "1 10:40-11:10 PRESIDIUM presidium hall in 0",
      "1 11:20-11:50 COMMITTEE heads stage after 1",
      "1 15:00-16:30 DELEGATION groups",
      "2 08:30-10:30 PLENARY all hall",
      "2 14:30-17:00 DELEGATION groups",
      "2 17:20-17:50 PRESIDIUM presidium stage",
      "3 09:00-11:00 PLENARY all hall",
    ],
  },
  {
    name: "a city, the opening in the afternoon",
    delegations: 16,
    each: 30,
    lines: [
      "1 08:30-09:30 PREPARATORY all hall",
      "1 09:45-10:30 PRESIDIUM presidium stage",
      "1 14:30-16:30 PLENARY all hall",
      "1 19:00-20:00 COMMITTEE heads stage",
      "2 08:30-11:30 DELEGATION groups",
      "2 14:30-17:00 DELEGATION groups",
      "3 08:30-10:30 PLENARY all hall",
      "3 14:30-17:00 DELEGATION groups",
      "3 17:20-18:10 PRESIDIUM presidium stage",
      "4 09:00-11:00 PLENARY all hall",
      "4 10:00-10:20 PRESIDIUM presidium stage in 9",
    ],
  },
  {
    name: "a town that has a second hall",
    delegations: 8,
    each: 15,
    lines: [
      "1 08:30-09:10 PREPARATORY all hall",
      "1 09:10-09:40 PRESIDIUM presidium hall in 0",
      "1 10:30-11:30 OTHER all second",
      "1 14:30-16:00 PLENARY all hall",
      "1 16:30-18:00 DELEGATION groups",
      "2 08:30-11:00 DELEGATION groups",
      "2 15:00-17:00 PLENARY all hall",
    ],
  },
  {
    name: "a province, 3,000 people and 114 meetings",
    delegations: 35,
    each: 86,
    lines: [
      "1 09:00-09:40 PREPARATORY all hall",
      "1 10:00-10:40 PRESIDIUM presidium stage",
      "1 15:00-16:30 DELEGATION groups",
      "2 09:00-11:00 PLENARY all hall",
      "2 14:30-17:00 DELEGATION groups",
      "2 19:00-20:00 PRESIDIUM presidium stage",
      "3 09:00-11:00 PLENARY all hall",
      "3 14:30-17:00 DELEGATION groups",
      "3 17:30-18:30 COMMITTEE heads stage",
      "4 09:00-11:00 PLENARY all hall",
      "4 14:30-15:10 PRESIDIUM presidium stage",
      "5 09:00-11:00 PLENARY all hall",
    ],
  },
]

const numbers = (count: number): number[] => Array.from({ length: count }, (_, index) => index)

const groupName = (index: number): string => `第${index + 1}代表团`

/** One line as one meeting, or as one for each delegation below a heading. */
function meetingsOf(line: string, place: number, { delegations }: Week): MeetingPlan[] {
  const [day = "", span = "", kind = "", who = "", roomId = "", link = "", other = ""] = line.split(" ")
  const [from, to] = span.split("-").map((clock) => weekTime(Number(day), clock))
  const plain: MeetingPlan = {
    id: `${place}`,
    eventId: "e",
    parentId: link === "in" ? other : null,
    code: `${place}`,
    title: usualWord(kind),
    kind,
    from: from ?? null,
    to: to ?? null,
    roomId,
    layout: "",
    scopeText: who,
    chairText: "",
    note: "",
    dress: "",
    position: place * 100,
    cancelled: false,
    revision: 0,
    agenda: [],
    scopes: [{ role: "ATTEND", ...(WHO[who] ?? { kind: "TEXT", ref: who, participationId: null }) }],
    waitsFor: link === "after" ? [{ meetingId: other, minutes: 10, days: 0 }] : [],
  }
  if (who !== "groups") return [plain]
  const scope = (ref: string): ScopeItem => ({ role: "ATTEND", kind: "GROUP", ref, participationId: null })
  return [
    { ...plain, from: null, to: null, roomId: null, scopes: [] },
    ...numbers(delegations).map((index) => ({
      ...plain,
      id: `${place}.${index}`,
      parentId: plain.id,
      position: plain.position + index,
      roomId: `room${index}`,
      scopes: [scope(groupName(index))],
    })),
  ]
}

function planOf(week: Week): ConflictPlan {
  const people = week.delegations * week.each
  const margins = { setUpMinutes: 20, clearAwayMinutes: 10 }
  const hotel = { venueId: "hotel", venueName: "宾馆", setUpMinutes: 10, clearAwayMinutes: 10 }
  const seats = (capacity: number) => ({ capacity, layouts: [{ layout: "", capacity }], opensAt: 420, closesAt: 1320 })
  const second = week.lines.some((line) => line.includes(" second"))
  return {
    zone: ZONE,
    meetings: week.lines.flatMap((line, place) => meetingsOf(line, place, week)),
    participants: numbers(people).map((index) => {
      const group = index % week.delegations
      return person(`p${index}`, {
        groupId: `g${group}`,
        groupName: groupName(group),
        groupShortName: `${group + 1}团`,
        groupPosition: group,
        duty: index < week.delegations ? "团长" : "",
        presidiumDuty: index < week.delegations * 3 ? "成员" : "",
      })
    }),
    rooms: [
      room("hall", { ...seats(people + 100), ...margins }),
      room("stage", { ...seats(week.delegations * 3 + 10), ...margins }),
      ...(second ? [room("second", { ...seats(people + 10), ...hotel })] : []),
      ...numbers(week.delegations).map((index) => room(`room${index}`, { ...seats(week.each + 5), ...hotel })),
    ],
    travel: { "hall>hotel": 15, "hotel>hall": 15 },
    outside: [],
  }
}

/** Five made-up weeks of different size, each free of conflicts, with the hall in use on the first morning. */
export const madeUpWeeks = (): { name: string; plan: ConflictPlan }[] =>
  WEEKS.map((week) => ({ name: week.name, plan: planOf(week) }))
