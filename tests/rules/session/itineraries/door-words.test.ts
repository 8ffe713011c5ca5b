import { expect, it } from "vitest"
import { doorWords } from "@/components/session/itinerary/now-card"
import { wordsFor } from "@/lib/platform/messages"

it.each([
  ["en", "Entrance", "Entrance"],
  ["en", "Main entrance", "Main entrance"],
  ["en", "Terrace door", "Entrance: Terrace door"],
  ["zh-CN", "东门", "东门入场"],
] as const)("in %s the door %s is shown as “%s”", (locale, door, text) => {
  expect(doorWords(wordsFor(locale, "delegate"), door)).toBe(text)
})
