import { expect, test } from "vitest"
import { joinUrlInput } from "@/lib/core/meetings/schema/joining"

test.each([
  "",
  "https://meeting.tencent.com/dm/AbC123",
  "http://192.168.1.20:8080/room?pwd=a%20b#x",
  "https://teams.microsoft.com/l/meetup-join/19%3ameeting_N2Y%40thread.v2/0?context=%7b%22Tid%22%3a%221%22%7d",
])("keeps %j as it was typed", (text) => {
  expect(joinUrlInput.parse(` ${text} `)).toBe(text)
})

test.each([
  "javascript:alert(1)",
  "zoommtg://zoom.us/join",
  "zoom.us/j/1",
  "https://",
  "https:///path",
  "https://zoom.us/j/1 passcode 2",
  "https://zoom.us/j/1\nX-Header: 2",
  `https://zoom.us/${"1".repeat(2000)}`,
])("refuses address %#", (text) => {
  expect(joinUrlInput.safeParse(text).success).toBe(false)
})
