import { expect, test } from "vitest"
import { initialSettings } from "@/lib/core/events/rules/assembly"
import { WHOLE_EVENT } from "@/lib/core/presence/rules/scope"
import { wordsFor } from "@/lib/platform/messages"
import { blankTask, isUnaccepted } from "@/lib/session/tasks/rules/task"
import { withoutMissedOpenSessions } from "@/lib/workflows/publishing/rules/addressees"
import { ownPartLines } from "@/lib/workflows/publishing/rules/first-mail"
import { chairAmong } from "@/lib/workflows/small-meetings/rules/chair"
import { LONDON, pretendProfile } from "@/tests/support/office-profile"
import { meeting, planOf, smallHall } from "@/tests/support/paper-plan"

const NOW = new Date("2027-01-01")

test("the first mail lists twelve sessions, keeps the assigned ones and gives the address once", () => {
  const entries = Array.from({ length: 14 }, (_, index) => ({
    title: `Talk ${index}`,
    startsAt: `2027-01-${10 + index}T09:00:00Z`,
    endsAt: `2027-01-${10 + index}T10:00:00Z`,
    room: "Hall",
    venue: "Forum",
    address: "1 High St",
    open: index < 13,
  }))
  const wording = { locale: "en", t: wordsFor("en", "notices"), changes: wordsFor("en", "changes") }
  const lines = ownPartLines(planOf([], smallHall), NOW, "ordinary")("a", entries, wording)
  expect(lines[0]).toContain("Talk 0 (optional) · Hall")
  expect(lines[11]).toContain("Talk 13 · Hall")
  expect(lines.slice(12)).toEqual(["Your page lists 2 more sessions.", "Address: Forum, 1 High St"])
})

test("somebody who is absent hears nothing of open sessions", () => {
  const news = new Map(["away", "coming"].map((id) => [id, [{ code: "room_changed", meetingId: "talk" }]]))
  const presence = new Map([["away", [{ scope: WHOLE_EVENT, answer: "LEAVE", decision: "APPROVED" }]]])
  expect([...withoutMissedOpenSessions(news, [meeting("talk", "Talk")], presence).keys()]).toEqual(["coming"])
})

test("an office in London has no default chair or early arrival, but tasks to accept", () => {
  const task = { ...blankTask("t"), ownerId: "a", assignedAt: "2026-12-01", needsAccepting: true }
  const defaults = () => [
    chairAmong([{ key: "a", isMember: true }], "")?.key,
    initialSettings().arriveEarlyMinutes,
    isUnaccepted(task, NOW),
  ]
  expect(defaults()).toEqual(["a", 15, true])
  pretendProfile(LONDON)
  expect(defaults()).toEqual([undefined, 0, true])
})
