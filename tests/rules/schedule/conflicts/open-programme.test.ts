import { NextIntlClientProvider } from "next-intl"
import { createElement, type ReactNode } from "react"
import { renderToStaticMarkup } from "react-dom/server"
import { afterAll, expect, test, vi } from "vitest"
import { FindingCounts } from "@/components/schedule/board/finding-counts"
import { fieldsOf } from "@/components/schedule/board/form/fields"
import { PlaceFields } from "@/components/schedule/board/form/place-fields"
import type { MeetingDraft } from "@/components/schedule/board/form/use-meeting-form"
import { judgementOf } from "@/components/schedule/board/hand/judgement"
import type { Scene } from "@/components/schedule/board/scene"
import { RoomFinder } from "@/components/schedule/room-finder/room-finder"
import { messagesOf } from "@/lib/platform/messages"
import { findConflicts } from "@/lib/schedule/conflicts/rules/conflicts"
import { moveEffect } from "@/lib/schedule/conflicts/rules/move-effect"
import { personFixes } from "@/lib/schedule/conflicts/rules/person-fixes"
import { prepare } from "@/lib/schedule/conflicts/rules/prepare"
import type { ConflictPlan } from "@/lib/schedule/conflicts/schema"
import { conferenceOf, session, speakerTwice } from "./open-programme"
import { at, ZONE } from "./plans"
import { absentOn, DAYS } from "./random-conference"

vi.hoisted(() => vi.resetModules())
afterAll(() => {
  vi.resetModules()
})

// The real dialog renders its content only in a browser.
vi.mock("@/components/ui/dialog", () => ({ Dialog: ({ children }: { children: ReactNode }) => children }))

const days = DAYS.map((iso) => ({ iso, label: iso, from: at(`${iso} 00:00`), to: at(`${iso} 24:00`) }))

function render(children: ReactNode): string {
  const around = { locale: "en", messages: messagesOf("en"), timeZone: ZONE, children } as const
  return renderToStaticMarkup(createElement(NextIntlClientProvider, around))
}

function finderFor(id: string, plan: ConflictPlan): string {
  const prepared = prepare(plan)
  const meeting = prepared.meetings.get(id) ?? null
  const slot = { from: meeting?.from ?? 0, to: meeting?.to ?? 0 }
  return render(createElement(RoomFinder, { prepared, meeting, slot, days, onTake: () => {}, onClose: () => {} }))
}

test("the finder opens on times for a speaker's clash, and first offers the nearest within the programme", () => {
  const plan = conferenceOf([session("mistyped", "02:15-03:15", "A"), ...speakerTwice()])
  const starts = Array.from(finderFor("zines", plan).matchAll(/>Start (\d\d:\d\d)</g), ([, time]) => time)
  expect(starts).toEqual(["14:00", "08:00", "14:30"])
  expect(finderFor("stories", plan)).toContain("current room")
})

test("a speaker in two open sessions can be replaced in either, or taken off it", () => {
  const prepared = prepare(conferenceOf(speakerTwice()))
  const fixes = findConflicts(prepared.plan, prepared).flatMap((finding) => personFixes(finding, prepared))
  expect(fixes.map(({ kind, meeting }) => `${kind} ${meeting.id}`).sort()).toEqual([
    "replace maps",
    "replace zines",
    "takeOff maps",
    "takeOff zines",
  ])
})

test.each([
  ["a new session", null, ["A", "B", "C"]],
  ["a saved session", "stories", ["A", "C"]],
])("the form of %s marks the rooms that are taken at its time", (_, id, taken) => {
  const prepared = prepare(conferenceOf(speakerTwice()))
  const { plan } = prepared
  const meeting = prepared.meetings.get(id ?? "") ?? null
  const scene = {
    plan,
    days,
    venues: [{ id: "hall", name: "", rooms: plan.rooms }],
    words: { prepared },
    timeAt: String,
    judgement: judgementOf(prepared, {}),
  } as unknown as Scene
  const fields = fieldsOf(meeting, { roomId: null, from: at("10:30"), to: at("11:00") }, "", ZONE)
  const form = { fields, put: () => () => {}, bad: () => undefined, arranging: {} } as unknown as MeetingDraft
  const html = render(createElement(PlaceFields, { scene, meeting, form }))
  const marked = html.matchAll(/<option value="(\w+)"[^<]*(?:maps|stories|zines)/g)
  expect(Array.from(marked, ([, roomId]) => roomId)).toEqual(taken)
})

test("a conference's breaks and meals with free seating need no room, but a congress's do", () => {
  const plan = conferenceOf([
    session("coffee", "10:00-10:30", "", "", "BREAK"),
    session("talk", "11:00-12:00", ""),
    { ...session("lunch", "12:00-13:00", "", "", "MEAL"), freeSeating: true },
    session("banquet", "19:00-21:00", "", "", "MEAL"),
  ])
  const warned = (of: ConflictPlan): string[] =>
    findConflicts(of).flatMap(({ kind, a }) => (kind === "no_room" ? a : []))
  expect(warned(plan)).toEqual(["talk", "banquet"])
  expect(warned({ ...plan, settings: { meals: [] } })).toEqual(["coffee", "talk", "lunch", "banquet"])
})

test("warnings are not counted as conflicts", () => {
  const plan = conferenceOf([...speakerTwice(), session("x", "16:00-17:00", ""), session("y", "17:00-18:00", "")])
  const html = render(createElement(FindingCounts, { findings: findConflicts(plan) }))
  expect(html.replace(/<[^>]+>/g, "")).toBe("1 2 warnings")
})

test("moving an open session affects those who come on its old or its new day, and its speakers", () => {
  const otherDay = (id: string, day: string, notAt: string[] = []) =>
    ({ ...absentOn(id, day), exclusion: "unlisted", notAt }) as const
  const said = [
    ...DAYS.flatMap((day) => [otherDay("u", day, ["data"]), otherDay("v", day, ["floods"])]),
    otherDay("w", "2027-01-12"),
  ]
  const plan = conferenceOf(speakerTwice(), { said })
  const affected = (day: string): string => {
    const spot = { roomId: "A", from: at(`${day} 16:00`), to: at(`${day} 17:00`) }
    const { people } = moveEffect(plan, { meetingId: "data", family: false, ...spot })
    const meeting = plan.meetings.find(({ id }) => id === "data")
    const dragged = meeting && judgementOf(prepare(plan), {}).people({ meeting, spot, grip: "move", by: "keys" })
    expect(dragged).toBe(people.length)
    return people.join("")
  }
  expect(DAYS.map(affected)).toEqual(["pqrstu", "pqrstuw"])
})
