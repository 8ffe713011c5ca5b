import { expect, it } from "vitest"
import { GET as feed } from "@/app/feeds/[token]/calendar.ics/route"
import { GET as ownCalendar } from "@/app/p/[link]/calendar.ics/route"
import type { FeedSubject } from "@/lib/core/accounts/schema/feeds"
import { createFeedLink } from "@/lib/core/accounts/store/feed-links"
import { linkTokensFor } from "@/lib/core/accounts/store/links"
import { db } from "@/lib/platform/db"
import { entryWords } from "@/lib/session/itineraries/queries/calendar-words"
import { exportedPlan } from "@/lib/session/itineraries/queries/export"
import { exportText } from "@/lib/session/itineraries/templates/exports"
import { accepted, NOW, published } from "@/tests/store/workflows/publishing/flow"
import { type SmallSession, smallSession } from "@/tests/store/workflows/publishing/session"
import { freshDatabase } from "@/tests/support/database"
import { seenSchedule } from "@/tests/support/imports/schedule"

freshDatabase()

const REQUEST = new Request("http://x/calendar.ics")
const unfolded = async (answer: Response): Promise<string> => (await answer.text()).replaceAll("\r\n ", "")

async function feedOf(subject: FeedSubject): Promise<() => Promise<string>> {
  const { path } = accepted(await createFeedLink({ kind: "system", name: "test" }, subject))
  const token = /(?:feeds|programme)\/([^/]+)/.exec(path ?? "")?.[1] ?? ""
  return async () => unfolded(await feed(REQUEST, { params: Promise.resolve({ token }) }))
}

async function calendarOf({ organiser, eventId, people }: SmallSession, name: string): Promise<() => Promise<string>> {
  const [made] = accepted(await linkTokensFor(organiser, eventId, [people[name] ?? ""]))
  const link = made?.path.split("/").at(-1) ?? ""
  return async () => unfolded(await ownCalendar(REQUEST, { params: Promise.resolve({ link }) }))
}

/** 王伟 speaks at the debate, which 张三 does not attend. */
async function withSpeaker(tag: string): Promise<SmallSession> {
  const session = await smallSession(tag)
  await db().meetingScope.create({
    data: { meetingId: session.debate, role: "SPEAK", kind: "PERSON", participationId: session.people.王伟 },
  })
  return session
}

async function change({ debate, eventId }: SmallSession, data: object): Promise<void> {
  await db().meeting.update({ where: { id: debate }, data })
  await db().event.update({ where: { id: eventId }, data: { draftRevision: { increment: 1 } } })
}

const DETAILS = [/DESCRIPTION:.*逐条讨论/, /CATEGORIES:.*财政专题/, /主讲人：王伟/]
const shownIn = (text: string): boolean[] => DETAILS.map((detail) => detail.test(text))
const sequenceIn = (text: string): number => Number([...text.matchAll(/SEQUENCE:(\d+)/g)].at(-1)?.[1])

it("gives a session's published description, track and speakers only to the calendars that may have them", async () => {
  const session = await withSpeaker("d")
  const { eventId, people } = session
  const personOf = async (name: string) =>
    (await db().participation.findUniqueOrThrow({ where: { id: people[name] ?? "" } })).personId
  const { roomId } = await db().meeting.findUniqueOrThrow({ where: { id: session.debate } })
  await published(session)
  const readers = [
    ["an attendee's calendar", true, await calendarOf(session, "李龚")],
    ["an attendee's feed", true, await feedOf({ kind: "PERSON", subjectId: await personOf("李龚") })],
    ["the event's feed", true, await feedOf({ kind: "EVENT", subjectId: eventId })],
    ["another person's calendar", false, await calendarOf(session, "张三")],
    ["another person's feed", false, await feedOf({ kind: "PERSON", subjectId: await personOf("张三") })],
    ["the public programme", false, await feedOf({ kind: "PROGRAMME", subjectId: eventId })],
    ["the room's feed", false, await feedOf({ kind: "ROOM", subjectId: roomId ?? "" })],
  ] as const
  await change(session, { description: "逐条讨论", track: "财政专题" })
  const before = new Map<string, string>()
  for (const [reader, , read] of readers) {
    const text = await read()
    expect(text, reader).toContain("BEGIN:VEVENT")
    expect(shownIn(text), reader).toEqual([false, false, false])
    before.set(reader, text)
  }
  await published(session, new Date("2027-01-06T02:00:00Z"))
  for (const [reader, sees, read] of readers) {
    const text = await read()
    expect(shownIn(text), reader).toEqual([sees, sees, sees])
    if (sees) expect(sequenceIn(text), reader).toBeGreaterThan(sequenceIn(before.get(reader) ?? ""))
  }
})

it("shows a session in the feed of each of its rooms", async () => {
  const session = await smallSession("r")
  const { venueId } = await db().room.findFirstOrThrow()
  const { id } = await db().room.create({ data: { venueId, name: "侧厅", layouts: [] } })
  const read = await feedOf({ kind: "ROOM", subjectId: id })
  expect(await read()).not.toContain(session.debate)
  await change(session, { otherRoomIds: [id] })
  expect(await read()).toContain(session.debate)
})

it.each(["xml", "json", "ics"] as const)("imports an organiser's %s export again without a change", async (format) => {
  const session = await withSpeaker(format)
  const { organiser, outsider, eventId } = session
  const { roomId } = await db().meeting.findUniqueOrThrow({ where: { id: session.opening } })
  await change(session, { description: "逐条讨论", track: "财政专题", note: "请带文件", otherRoomIds: [roomId] })
  expect(await exportedPlan(outsider, eventId, "draft", NOW)).toBeNull()
  const plan = await exportedPlan(organiser, eventId, "draft", NOW)
  if (!plan) throw new Error("no export")
  const text = exportText(plan.snapshot, format, { title: "x", version: "1", ...entryWords("zh-CN") }, NOW)
  expect(text.replaceAll("\r\n ", "")).toMatch(/^(?=.*逐条讨论)(?=.*财政专题)(?=.*王伟)/s)
  const seen = await seenSchedule(organiser, eventId, { name: `plan.${format}`, bytes: new TextEncoder().encode(text) })
  expect(seen.rows.flatMap(({ changes = [] }) => changes)).toEqual([])
  expect(seen.counts).toMatchObject({ unchanged: 2 })
})
