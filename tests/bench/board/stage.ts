import { db } from "@/lib/platform/db"
import { manyDeputies } from "../../support/large-event"
import { type Prepared, prepared } from "../prepared"

const [ROOMS, DAYS, MEETINGS, GROUPS, PEOPLE] = [60, 7, 600, 30, 600] as const
/** Midnight of the first day in Shanghai. */
const FIRST = Date.UTC(2027, 0, 11, 16)
const MINUTE = 60_000

/** 60 rooms in four venues and 600 meetings over seven days: `made` is the page of the first day. */
export const stage = (): Promise<Prepared<string>> =>
  prepared(async (administrator) => {
    const { id: eventId } = await db().event.create({
      data: {
        title: "一周会议",
        shortTitle: "一周",
        startsOn: "2027-01-12",
        endsOn: "2027-01-18",
        zone: "Asia/Shanghai",
        members: { create: { userId: administrator.id } },
      },
    })
    await manyDeputies(eventId, { people: PEOPLE, delegations: GROUPS })
    await makeRooms()
    await makeMeetings(eventId)
    return `/events/${eventId}/schedule?day=2027-01-12`
  })

const numbers = (count: number): number[] => Array.from({ length: count }, (_, index) => index)

async function makeRooms(): Promise<void> {
  await db().venue.createMany({ data: numbers(4).map((index) => ({ id: `venue-${index}`, name: `场馆${index + 1}` })) })
  await db().room.createMany({
    data: numbers(ROOMS).map((index) => ({
      id: `room-${index}`,
      venueId: `venue-${index % 4}`,
      name: `第${index + 1}会议室`,
      layouts: [{ layout: "回形", capacity: 20 + (index % 5) * 20 }],
      setUpMinutes: 15,
      clearAwayMinutes: 15,
    })),
  })
}

/** About 86 a day: a delegation in each room morning and afternoon, a few of them against each other. */
async function makeMeetings(eventId: string): Promise<void> {
  const rows = numbers(MEETINGS).map((index) => {
    const day = index % DAYS
    const turn = Math.floor(index / DAYS)
    const from =
      FIRST + day * 1440 * MINUTE + (turn < ROOMS ? 8.5 * 60 + (turn % 4) * 15 : 14 * 60 + (turn % 6) * 10) * MINUTE
    return {
      id: `m-${index}`,
      eventId,
      title: `第${(turn % GROUPS) + 1}代表团审议（${index + 1}）`,
      kind: "DELEGATION",
      roomId: `room-${turn % ROOMS}`,
      startsAt: new Date(from),
      endsAt: new Date(from + 100 * MINUTE),
      scopeText: `第${(turn % GROUPS) + 1}代表团`,
      position: index,
    }
  })
  await db().meeting.createMany({ data: rows })
  await db().meetingScope.createMany({
    data: rows.map((row) => ({ meetingId: row.id, role: "ATTEND", kind: "GROUP", ref: row.scopeText })),
  })
}
