import { describe, expect, it, test } from "vitest"
import { absentOf, awayFrom, listedAt, presenceIndex, type Said, whoComes } from "@/lib/core/presence/rules/at-meeting"
import { type PresenceScope, WHOLE_EVENT } from "@/lib/core/presence/rules/scope"

const at = (day: number, hour = 0): Date => new Date(Date.UTC(2027, 0, day, hour))
const span = (day: number, from: number, to: number): PresenceScope => ({
  meetingId: null,
  from: at(day, from),
  to: at(day, to),
})
const meeting = (meetingId: string): PresenceScope => ({ meetingId, from: null, to: null })
const opening = { meetingId: "opening", startsAt: at(13, 1) }
const debate = { meetingId: "debate", startsAt: at(13, 7) }
const undated = { meetingId: "undated", startsAt: null }

const said = (answer: Said["answer"], scope: PresenceScope, more: Partial<Said> = {}): Said => ({
  participationId: "li",
  scope,
  answer,
  decision: answer === "ATTEND" ? null : "APPROVED",
  saidAt: at(1),
  reason: "",
  substituteName: "",
  substitutePost: "",
  substituteId: null,
  ...more,
})

describe("who comes to a meeting", () => {
  const later = { saidAt: at(2) }
  const pending = { decision: "PENDING" } as const
  const afternoon = span(13, 4, 16)
  test.each<[string, Said[], typeof opening | typeof undated, string | null]>([
    ["nothing was said", [], opening, null],
    ["leave from the event", [said("LEAVE", WHOLE_EVENT)], opening, "onLeave"],
    ["leave from the event covers meetings without a time", [said("LEAVE", WHOLE_EVENT)], undated, "onLeave"],
    ["leave from an afternoon, in the morning", [said("LEAVE", afternoon)], opening, null],
    ["leave from an afternoon, in the afternoon", [said("LEAVE", afternoon)], debate, "onLeave"],
    ["a span covers no meeting without a time", [said("LEAVE", afternoon)], undated, null],
    ["asked and not decided", [said("LEAVE", WHOLE_EVENT, pending)], opening, "asksLeave"],
    ["refused", [said("LEAVE", WHOLE_EVENT, { decision: "REFUSED" })], opening, null],
    [
      "on leave, but comes to this one",
      [said("LEAVE", WHOLE_EVENT), said("ATTEND", meeting("opening"), later)],
      opening,
      null,
    ],
    [
      "said yes to this one, then fell ill",
      [said("ATTEND", meeting("opening")), said("LEAVE", WHOLE_EVENT, later)],
      opening,
      "onLeave",
    ],
    [
      "saying that one comes to the event ends no leave from a part",
      [said("LEAVE", afternoon), said("ATTEND", WHOLE_EVENT, later)],
      debate,
      "onLeave",
    ],
    [
      "a new request beside approved leave",
      [said("LEAVE", afternoon), said("SUBSTITUTE", WHOLE_EVENT, { ...later, ...pending })],
      debate,
      "onLeave",
    ],
  ])("%s", (_what, rows, held, standing) => {
    expect(awayFrom(presenceIndex(rows), "li", held)?.standing ?? null).toBe(standing)
  })
})

it("a substitute comes instead, and stands on the lists behind the person", () => {
  const presence = presenceIndex([
    said("SUBSTITUTE", meeting("debate"), { substituteId: "zhou" }),
    said("LEAVE", WHOLE_EVENT, { participationId: "wang" }),
    said("LEAVE", WHOLE_EVENT, { participationId: "zhao", decision: "PENDING" }),
  ])
  const all = ["li", "wang", "zhao", "zhang"]
  expect(whoComes(all, presence, debate)).toEqual(["zhou", "zhao", "zhang"])
  expect(whoComes(all, presence, opening)).toEqual(["li", "zhao", "zhang"])
  expect(listedAt(all, presence, debate)).toEqual(["li", "zhou", "wang", "zhao", "zhang"])
  expect(absentOf([...all, "li"], presence, debate).map(({ participationId }) => participationId)).toEqual([
    "li",
    "wang",
  ])
})
