import { describe, expect, it } from "vitest"
import { doorOffers, doorState } from "@/components/schedule/bookings/door-state"
import type { DoorEntry, DoorView } from "@/lib/schedule/bookings/queries/door"

const NOW = 600
const entry = (from: number, to: number, more: Partial<DoorEntry> = {}): DoorEntry => ({
  bookingId: "a",
  kind: "BOOKING",
  title: "例会",
  from,
  to,
  contact: "",
  arrived: false,
  waiting: false,
  ...more,
})
const view = (more: Partial<DoorView>): DoorView => ({
  roomId: "r",
  room: "第一会议室",
  zone: "Asia/Shanghai",
  now: NOW,
  current: null,
  next: [],
  freeUntil: null,
  freeAfterMinutes: 0,
  ...more,
})

describe("what a room's door says, and what can be done there", () => {
  it.each<[string, Partial<DoorView>, string, boolean, boolean]>([
    ["nothing follows", {}, "free", false, false],
    ["wanted in 16 minutes", { next: [entry(616, 700)], freeUntil: 616 }, "free", false, false],
    ["wanted in 15 minutes", { next: [entry(615, 700)], freeUntil: 615 }, "soon", true, false],
    ["being set up", { next: [entry(660, 700)], freeUntil: 600 }, "soon", true, false],
    ["a booking is on", { current: entry(540, 660) }, "busy", true, false],
    ["its people have come", { current: entry(540, 660, { arrived: true }) }, "busy", false, false],
    ["in its last half hour", { current: entry(540, 630, { arrived: true }) }, "busy", false, true],
    [
      "a meeting of a session",
      { current: entry(540, 630, { kind: "MEETING", bookingId: null }) },
      "busy",
      false,
      false,
    ],
    ["closed", { current: entry(540, 630, { kind: "CLOSURE", bookingId: null }) }, "closed", false, false],
  ])("%s", (_, more, state, arrive, extend) => {
    expect(doorState(view(more))).toBe(state)
    expect(doorOffers(view(more))).toMatchObject({ arrive, extend })
  })
})
