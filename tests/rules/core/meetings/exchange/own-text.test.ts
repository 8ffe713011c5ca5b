import { expect, test } from "vitest"
import { isOwnText } from "@/lib/core/meetings/rules/exchange/write/own-text"

const NAMES: Record<string, string> = { ann: "Ann Lee", bob: "Bob Ray" }
const ROOMS = ["A", "B"].map((id) => ({ id, name: `Hall ${id}`, venueName: "" }))
const SESSION = {
  description: "One\nTwo",
  note: "Bring a pen",
  chairText: "",
  agenda: [],
  roomId: "A",
  otherRoomIds: ["B"],
  scopes: ["ann", "bob"].map((id) => ({ role: "SPEAK", kind: "PERSON", ref: "", participationId: id }) as const),
}

test.each([
  ["Speakers: Ann Lee, Bob Ray\nBring a pen\nOne\nTwo", true],
  ["主讲人：Ann Lee、Bob Ray\nBring a pen\nOne\nTwo", true],
  ["Hall A + Hall B\nBring a pen\nOne\nTwo", true],
  ["Speakers: Ann Lee, Carl New\nBring a pen\nOne\nTwo", false],
  ["New\nBring a pen\nOne\nTwo", false],
  ["Bring a pen\nOne\nTwo\nThree", false],
  ["", false],
])("%j is a session's own text: %s", (text, isOwn) => {
  expect(isOwnText(text, SESSION, ROOMS, (id) => NAMES[id])).toBe(isOwn)
})
