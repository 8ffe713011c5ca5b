import { expect, test } from "vitest"
import { publishedNews } from "@/lib/core/webhooks/rules/published"

const MEETING = { id: "m", startsAt: "09:00", endsAt: "10:00", roomId: "hall", cancelled: false }
const plan = (change: object | null, sitter = "wang") => ({
  meetings: change ? [{ ...MEETING, ...change }] : [],
  seating: [{ meetingId: "m", seats: [{ seatId: "1", participationId: sitter }] }],
})

test.each([
  ["the first version", null, plan({}), ["meeting.published"]],
  ["a heading", null, plan({ startsAt: null, endsAt: null }), []],
  ["nothing new", plan({}), plan({}), []],
  ["another start", plan({}), plan({ startsAt: "08:00" }), ["meeting.moved"]],
  ["another end", plan({}), plan({ endsAt: "11:00" }), ["meeting.moved"]],
  ["another room and seats", plan({}), plan({ roomId: "annex" }, "li"), ["meeting.moved", "meeting.seats_changed"]],
  ["a time still to be found", plan({}), plan({ startsAt: null, endsAt: null }), ["meeting.moved"]],
  ["cancelled", plan({}), plan({ cancelled: true }), ["meeting.cancelled"]],
  ["deleted", plan({}), plan(null), ["meeting.cancelled"]],
  ["deleted after it was cancelled", plan({ cancelled: true }), plan(null), []],
  ["held after all", plan({ cancelled: true }), plan({}), ["meeting.published"]],
])("%s", (_, before, after, kinds) => {
  expect(publishedNews("e", 2, before, after).map(({ kind }) => kind)).toEqual(["event.published", ...kinds])
})
