import { expect, test } from "vitest"
import { UNNAMED_VENUE } from "@/lib/core/meetings/rules/exchange/match-rooms"
import { askRoom } from "@/lib/core/meetings/rules/import/ask-room"

test.each([
  ["Ballroom", "inn"],
  ["Hotel lobby", "inn"],
  ["酒店大堂", "inn"],
  ["Maritime Museum", UNNAMED_VENUE],
  ["Luigi's (off-site)", UNNAMED_VENUE],
  ["公司东郊厂区", UNNAMED_VENUE],
])("the new room %s belongs to the venue %s", (name, venueId) => {
  const house = { rooms: [], venues: [], assumed: { venueId: "inn", capacity: 50 } }
  expect(askRoom(() => undefined, { name, nearest: [] }, house)).toBe(`new:${venueId}:50:assumed`)
})
