import { expect, it } from "vitest"
import { stageOf } from "@/lib/core/events/rules/stage"

const event = { startsOn: "2027-01-12", endsOn: "2027-01-15", zone: "Asia/Shanghai", archived: false }

it.each([
  ["2027-01-11T15:59:00Z", false, "preparing"],
  ["2027-01-11T15:59:00Z", true, "published"],
  // Midnight in Shanghai.
  ["2027-01-11T16:00:00Z", false, "running"],
  ["2027-01-15T15:59:00Z", true, "running"],
  ["2027-01-15T16:00:00Z", true, "over"],
] as const)("at %s, published: %s, an event is %s", (now, published, stage) => {
  expect(stageOf(event, published, new Date(now))).toBe(stage)
})

it("is archived whatever the day", () => {
  expect(stageOf({ ...event, archived: true }, true, new Date("2027-01-12T10:00:00Z"))).toBe("archived")
})
