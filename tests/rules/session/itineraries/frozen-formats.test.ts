import { readFileSync } from "node:fs"
import { describe, expect, it } from "vitest"
import { z } from "zod"
import { releaseFormat } from "@/lib/seating/schema/release-format"
import { printedFormat } from "@/lib/session/documents/schema/printed"
import { changesFormat } from "@/lib/session/itineraries/schema/itinerary"
import { planFormat } from "@/lib/session/itineraries/schema/plan"
import { paperFormat } from "@/lib/session/letters/schema/paper"

const stored = (name: string) => JSON.parse(readFileSync(`tests/fixtures/frozen/${name}.json`, "utf8"))

/** Settings that were stored with the first plans and that nothing made of a frozen plan needs. */
const UNREAD = [
  ...["term", "sessionOfTerm", "sessionsInTerm", "arriveEarlyMinutes", "deputiesInOffice", "severities"],
  ...["termChanges", "meals", "contactName", "contactPhone"],
]
const without = (settings: Record<string, unknown>) =>
  Object.fromEntries(Object.entries(settings).filter(([key]) => !UNREAD.includes(key)))

describe("records of earlier releases", () => {
  const event = ({ settings, ...rest }: { settings: Record<string, unknown> }) => ({
    ...rest,
    settings: without(settings),
  })

  it("a published plan reads whole, kinds of meetings as identifiers", () => {
    const old = stored("plan-1")
    const plan = planFormat.open(old)
    expect(old.people.length).toBeGreaterThan(10)
    expect({ ...plan, format: 1, meetings: [] }).toEqual({ ...old, event: event(old.event), meetings: [] })
    const kinds = plan.meetings.map(({ kind }) => kind)
    expect(plan.meetings.map((meeting, i) => ({ ...meeting, kind: old.meetings[i].kind }))).toEqual(old.meetings)
    expect(new Set(kinds)).toEqual(
      new Set(["REGISTRATION", "PREPARATORY", "PLENARY", "PRESIDIUM", "DELEGATION", "COMMITTEE", "MEAL"]),
    )
  })

  it("a release of seats reads whole", () => {
    const old = stored("release-1")
    expect(old.seats.length).toBeGreaterThan(10)
    expect(old.meeting.kind).toBe("全体会议")
    const meeting = { ...old.meeting, kind: "PLENARY" }
    expect(releaseFormat.open(old)).toEqual({ ...old, format: 2, event: event(old.event), meeting })
  })

  it("what is stored now reads as it is", () => {
    for (const [format, name] of [
      [planFormat, "plan-2"],
      [releaseFormat, "release-2"],
    ] as const)
      expect(format.open(stored(name))).toEqual(stored(name))
  })

  it("what changed in somebody's schedule reads whole", () => {
    const { changes } = stored("itinerary-1")
    expect(changes.length).toBeGreaterThan(5)
    expect(changesFormat.open(changes)).toEqual(changes)
  })

  it("a signed letter reads whole, and one of a later version is refused as newer", () => {
    const paper = stored("letter-1")
    expect(paper.tables).toHaveLength(4)
    expect(paperFormat.open(paper)).toEqual(paper)
    expect(paperFormat.read({ ...paper, version: 2 })).toMatchObject({ refusal: { code: "record_newer" } })
  })

  it("what stood on a print reads whole; choices were not kept at first", () => {
    const [cards, seats] = stored("printed-1")
    expect(printedFormat.open(cards)).toEqual({ ...cards, format: 2 })
    expect(printedFormat.open(seats)).toEqual({
      ...seats,
      format: 2,
      choices: {},
      seats: seats.seats.map((line) => [...line, null]),
    })
  })
})

describe("a later version of the plan", () => {
  const next = planFormat.version + 1
  const later = planFormat.next(
    z.object({ format: z.literal(next), title: z.string(), guests: z.array(z.string()) }),
    ({ event, people }) => ({ format: next, title: event.title, guests: people.map(({ name }) => name) }),
  )
  const fromTomorrow = { format: next, title: "第三次会议", guests: ["崔毅"] }

  it("reads the plans of today and its own", () => {
    const old = stored("plan-1")
    expect(later.open(old)).toMatchObject({ title: old.event.title, guests: expect.arrayContaining(["崔毅"]) })
    expect(later.open(fromTomorrow)).toEqual(fromTomorrow)
  })

  it("is told as newer by the release of today", () => {
    expect(planFormat.read(fromTomorrow)).toEqual({ ok: false, refusal: { code: "record_newer", version: next } })
  })
})

it("queries find in a stored plan what they look for without reading it", () => {
  const plan = planFormat.freeze(planFormat.open(stored("plan-1")))
  for (const list of [plan.people, plan.meetings, plan.halls]) expect(list[0]?.id).toEqual(expect.any(String))
  expect(plan.meetings[0]?.title).toEqual(expect.any(String))
  expect(plan.halls[0]?.description.sections).toBeDefined()
  expect(plan.seating[0]?.meetingId).toEqual(expect.any(String))
})
