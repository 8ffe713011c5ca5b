import { expect, test } from "vitest"
import { fromMinutes, overlaps } from "@/lib/kernel/interval"
import { hoursOf, spanFinder } from "@/lib/workflows/publishing/rules/calendar-spans"

const at = (hours: number): Date => new Date(Date.UTC(2027, 0, 14, 0, hours * 60))
const session = (meetingId: string, from: number, to: number, open = false) => ({
  meetingId,
  startsAt: at(from).toISOString(),
  endsAt: at(to).toISOString(),
  open,
})
const dayOf = ({ startsAt }): string => startsAt.slice(8, 10)
const clock = (minutes: number): string => fromMinutes(minutes).toISOString().slice(11, 16)
const spansOf = (sessions, now = at(0)): string[] =>
  spanFinder(
    dayOf,
    now,
  )(sessions).map(
    (span) => `${span.key} ${clock(span.from)}–${clock(span.to)} ${span.sessions.map(({ meetingId }) => meetingId)}`,
  )

test("a session gives way to one inside it, and one that is hidden is named in the other", () => {
  expect(spansOf([session("debate", 9, 12), session("presidium", 10, 11), session("twin", 10, 11)])).toEqual([
    "debate 09:00–10:00 debate",
    "presidium 10:00–11:00 presidium,twin",
    "debate.2 11:00–12:00 debate",
  ])
})

test("the afternoon keeps its key when the morning is over, and five minutes of a talk make no entry", () => {
  const day = [session("a", 9, 10, true), session("own", 11, 12), session("b", 14, 15, true)]
  expect(spansOf([...day, session("c", 11.5, 12 + 1 / 12, true)], at(10.5))).toEqual([
    "own 11:00–12:00 own",
    "14.2 14:00–15:00 b",
  ])
})

test("in any programme, entries have distinct keys, never overlap, and cover every assigned minute", () => {
  let seed = 1
  const draw = (most: number): number => {
    seed = (seed * 48_271) % 2_147_483_647
    return seed % most
  }
  for (let round = 0; round < 300; round++) {
    const sessions = Array.from({ length: 12 }, (_, index) => {
      const from = draw(96) / 2
      return session(`s${index}`, from, from + (1 + draw(16)) / 2, draw(3) > 0)
    })
    const spans = spanFinder(dayOf, at(0))(sessions)
    expect(new Set(spans.map(({ key }) => key)).size).toBe(spans.length)
    expect(spans.filter((span) => spans.some((other) => other !== span && overlaps(span, other)))).toEqual([])
    const assigned = spans.filter((span) => !span.sessions[0].open)
    for (const hours of sessions.filter(({ open }) => !open).map(hoursOf))
      for (let from = hours.from; from < hours.to; from += 30)
        expect(assigned.some((span) => overlaps(span, { from, to: from + 30 }))).toBe(true)
  }
})
