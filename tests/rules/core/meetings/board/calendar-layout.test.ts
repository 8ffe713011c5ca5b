import { describe, expect, test } from "vitest"
import { timelineScale } from "@/components/schedule/board/board-geometry"
import { placeCallout } from "@/components/schedule/board/calendar/callout-place"
import { interpolate } from "@/components/schedule/board/hand/axis"
import { sketched } from "@/components/schedule/board/hand/spots"
import {
  type CalendarCard,
  type CalendarSession,
  layOutCalendar,
  neededColumns,
  offeredColumns,
  rowTicks,
} from "@/lib/core/meetings/rules/calendar-layout"
import { overlaps } from "@/lib/kernel/interval"
import { randomOf } from "@/tests/support/random"

const ROOMS = [..."abcdefgh"]

/** "x 9-10 ab" is session x from 9 to 10 o'clock in rooms a and b. One named lunch is a pause. */
function sessionOf(text: string): CalendarSession {
  const [id = "", from = "", to = "", rooms = ""] = text.split(/[ -]/)
  return { id, from: Number(from) * 60, to: Number(to) * 60, roomIds: [...rooms], isPause: id === "lunch" }
}

describe("the cards of a day", () => {
  const said = ({ session, column, span, lane, lanes }: CalendarCard<CalendarSession>): string =>
    `${session.id} ${column}+${span} ${lane + 1}/${lanes}`
  test.each([
    ["one after another fill their column", ["x 9-10 a", "y 10-11 a"], ["x 0+1 1/1", "y 0+1 1/1"]],
    ["overlapping stand side by side", ["x 9-11 b", "y 10-12 b"], ["x 1+1 1/2", "y 1+1 2/2"]],
    ["a clash narrows no other card", ["x 9-11 a", "y 10-12 a", "z 12-13 a"], ["x 0+1 1/2", "y 0+1 2/2", "z 0+1 1/1"]],
    ["a lane is used again", ["x 9-12 a", "y 9-10 a", "z 10-11 a"], ["y 0+1 1/2", "x 0+1 2/2", "z 0+1 1/2"]],
    ["neighbouring rooms are spanned", ["x 9-10 cab"], ["x 0+3 1/1"]],
    ["rooms apart get a card each", ["x 9-10 ac"], ["x 0+1 1/1", "x 2+1 1/1"]],
    ["a span ends at a clash", ["x 9-10 abc", "y 9-11 c"], ["x 0+2 1/1", "x 2+1 1/2", "y 2+1 2/2"]],
    ["without a room in the last column", ["x 9-10"], ["x 3+1 1/1"]],
    ["a pause for all lies across the day", ["lunch 12-13 h", "x 13-14 a"], ["lunch 0+4 1/1", "x 0+1 1/1"]],
    ["a pause beside a session stays in its room", ["lunch 12-13 b", "x 12-14 a"], ["x 0+1 1/1", "lunch 1+1 1/1"]],
  ])("%s", (_, sessions, cards) => {
    expect(layOutCalendar(sessions.map(sessionOf), ["a", "b", "c", null]).map(said)).toEqual(cards)
  })

  test("on random days every session shows once in each of its rooms and in no other, and no card covers another", () => {
    const reached = { spans: 0, lanes: 0, bands: 0, withoutRoom: 0 }
    for (let seed = 1; seed <= 300; seed++) {
      const random = randomOf(seed)
      const sessions = Array.from({ length: 1 + random(14) }, (_, at): CalendarSession => {
        const from = 480 + 5 * random(120)
        const roomIds = [...new Set(Array.from({ length: random(4) }, () => ROOMS[random(5)] ?? ""))]
        return { id: `s${at}`, from, to: from + 5 + 5 * random(24), roomIds, isPause: random(4) === 0 }
      })
      const columns = offeredColumns(neededColumns(sessions, ROOMS), [], ROOMS)
      const cards = layOutCalendar(sessions, columns)
      for (const session of sessions) {
        const own = cards.filter((card) => card.session === session)
        const rooms = session.roomIds.length > 0 ? [...session.roomIds].sort() : [null]
        const isAlone = session.isPause && sessions.filter((other) => overlaps(other, session)).length === 1
        const covered = own.flatMap(({ column, span }) => columns.slice(column, column + span))
        expect(covered, `seed ${seed}`).toEqual(isAlone ? columns : rooms)
      }
      const across = ({ column, span, lane, lanes }: (typeof cards)[number]) => ({
        from: column + lane / lanes,
        to: column + span - 1 + (lane + 1) / lanes - 1e-9,
      })
      const covering = cards.filter((a) =>
        cards.some((b) => a !== b && overlaps(a.session, b.session) && overlaps(across(a), across(b))),
      )
      expect(covering, `seed ${seed}`).toEqual([])
      reached.spans += cards.filter(({ span, isBand }) => span > 1 && !isBand).length
      reached.lanes += cards.filter(({ lanes }) => lanes > 2).length
      reached.bands += cards.filter(({ isBand }) => isBand).length
      reached.withoutRoom += Number(columns.includes(null))
    }
    expect(Math.min(...Object.values(reached))).toBeGreaterThan(20)
  })
})

describe("the columns of a day", () => {
  test("are its rooms in the organisation's order, without that of a pause for all", () => {
    const sessions = ["x 9-10 d", "y 9-10", "z 10-11 ba", "lunch 12-13 c"].map(sessionOf)
    expect(neededColumns(sessions, ROOMS)).toEqual(["a", "b", "d", null])
  })

  test.each([
    ["an empty event gets four rooms", "", "", "abcd"],
    ["the event's rooms come before others", "h", "fh", "abfh"],
    ["a few rooms of the event are on every day", "c", "cdefg", "cdefg"],
    ["many rooms of the event are not", "h", "bcdefgh", "bcdh"],
    ["a full day gets no more", "abcde", "abcdefgh", "abcde"],
  ])("to plan in: %s", (_, needed, ofEvent, columns) => {
    expect(offeredColumns([...needed], [...ofEvent], ROOMS).join("")).toBe(columns)
  })

  test("without any room, there is one to draw in", () => {
    expect(offeredColumns([], [], [])).toEqual([null])
  })
})

test("rows end at every quarter of an hour and at every start and end within the hours shown", () => {
  const sessions = [
    { from: 500, to: 550 },
    { from: 555, to: 700 },
  ]
  expect(rowTicks({ from: 540, to: 600 }, sessions)).toEqual([540, 550, 555, 570, 585, 600])
})

test.each([
  [-5, 540],
  [10, 547.5],
  [50, 562.5],
  [900, 570],
])("in rows of 20 and 60 pixels, %d pixels down is minute %d", (pixels, minute) => {
  expect(interpolate([0, 20, 80], [540, 555, 570], pixels)).toBe(minute)
})

test.each([
  ["down", 547, 598, 540, 600],
  ["up", 607, 542, 540, 615],
  ["hardly at all", 547, 546, 540, 555],
])("a session drawn %s covers whole quarters of an hour", (_, pressed, released, from, to) => {
  expect(sketched(pressed, released)).toEqual({ from, to })
})

test.each([
  [[], 1.4],
  [[10, 90, 120], 1.4],
  [[45, 45, 120], 2.8],
  [[25, 25, 480], 5.6],
])("a timeline of sessions that last %j minutes has %d pixels a minute", (lengths, scale) => {
  expect(timelineScale(lengths.map((to) => ({ from: 0, to })))).toBe(scale)
})

describe("the note about a conflict", () => {
  const anchor = { left: 400, top: 300, width: 200, height: 100 }
  const bounds = { left: 0, top: 0, width: 1000, height: 1200 }
  const tall = (left: number) => ({ left, top: 0, width: 400, height: 1200 })
  test.each([
    ["stands right of its card", [], bounds, { left: 610, top: 300 }],
    ["stands left of it when cards are on the right", [tall(600)], bounds, { left: 90, top: 300 }],
    ["stays in view", [], { ...bounds, height: 360 }, { left: 610, top: 260 }],
  ])("%s", (_, others, visible, place) => {
    const ground = { cards: [anchor, ...others], bounds, visible }
    expect(placeCallout({ width: 300, height: 100 }, anchor, ground)).toMatchObject(place)
  })
})
