import { expect, test } from "vitest"
import { importScheduleFile } from "@/lib/cli/demo/import-files"
import { eventFor } from "@/lib/core/events/queries/access"
import { meetingPlansOf } from "@/lib/core/meetings/queries/plan"
import { updateMeetingInput } from "@/lib/core/meetings/schema"
import { updateMeeting } from "@/lib/core/meetings/store/update"
import { DEFAULT_PROFILE, setOfficeProfile } from "@/lib/kernel/office-profile"
import { db } from "@/lib/platform/db"
import { latestPublished } from "@/lib/session/itineraries/queries/versions"
import { untoldFor } from "@/lib/workflows/by-hand/queries/list"
import { groupTextOf } from "@/lib/workflows/by-hand/queries/texts"
import { editPlan } from "@/lib/workflows/editing/store/edit-plan"
import { loadComingStart } from "@/lib/workflows/publishing/queries/event-start"
import { rewordOutbox } from "@/lib/workflows/publishing/store/reword"
import { undoOrRedo } from "@/lib/workflows/undo/store/turn"
import { conference, THURSDAY } from "@/tests/store/core/guest-list/conference"
import { letterAsShown, signedLetter } from "@/tests/store/core/notices/signed-letter"
import { freshDatabase } from "@/tests/support/database"
import { accepted, NOW, published } from "./flow"
import { at, smallSession } from "./session"

freshDatabase({ forEachTest: true })

const HEADINGS = "Date,Start,End,Session,Room,Speaker,Attendees"

/** A conference whose only session with attendees is lunch. */
async function forum(firstTitle: string) {
  const made = await conference()
  accepted(await made.addPeople("Name\nAnn Young\nBob Reid"))
  const rows = [`09:30,10:30,${firstTitle},Hall,Ann Young,Ann Young`, "12:30,13:30,Lunch,Refectory,,Everyone"]
  const file = Buffer.from([HEADINGS, ...rows.map((row) => `${THURSDAY},${row}`)].join("\n"))
  accepted(await editPlan(importScheduleFile)(made.actor, made.eventId, file, "programme.csv"))
  async function firstText(): Promise<string> {
    await made.publish()
    return (await db().notice.findFirstOrThrow()).body
  }
  return { ...made, firstText }
}

test("an event without a stored start names no time for everybody", async () => {
  const { firstText } = await forum("Soil maps")
  expect(await firstText()).toBe("The programme for Forum is ready. Please let us know whether you can attend.")
})

test("an import marks the opening by its title, however few attend it", async () => {
  const { firstText } = await forum("Opening keynote")
  expect(await firstText()).toContain("Opening keynote: Thu 14 Jan 09:30 at Hall.")
})

test("the organiser marks the opening in its form, the mark follows a move, and undo takes it back", async () => {
  const { actor, eventId, firstText } = await forum("Soil maps")
  const [plan] = await meetingPlansOf(eventId)
  const fields = { ...plan, meetingId: plan.id, day: THURSDAY, from: "10:00", to: "11:00", opensEvent: true }
  accepted(await editPlan(updateMeeting)(actor, updateMeetingInput.parse(fields)))
  const step = await db().step.findFirstOrThrow({ where: { eventId, area: "meetings" }, orderBy: { id: "desc" } })
  expect(await firstText()).toContain("Soil maps: Thu 14 Jan 10:00 at Hall.")
  accepted(await editPlan(undoOrRedo)(actor, { eventId, stepId: String(step.id), redo: false }))
  expect(await db().meeting.count({ where: { opensEvent: true } })).toBe(0)
})

test("a congress's letter, group text and first mails all give registration and opening", async () => {
  setOfficeProfile(DEFAULT_PROFILE)
  const session = await smallSession()
  const { organiser, eventId } = session
  const rows = ["07:00,07:30,代表报到,第四会议室,全体代表", "07:45,08:00,召集人会议,第四会议室,全体代表"]
  const file = ["日期,开始,结束,会议,地点,参加范围", ...rows.map((row) => `2027-01-13,${row}`)].join("\n")
  accepted(await editPlan(importScheduleFile)(organiser, eventId, Buffer.from(file), "日程.csv"))
  await published(session)
  await rewordOutbox(NOW)
  const both = /代表报到：1月13日\s周三\s07:00，\S*第四会议室；开幕：1月13日\s周三\s08:30，\S*大礼堂/
  const mails = await db().outboxMessage.findMany({ where: { kind: "notice" } })
  expect(mails.map(({ payload }) => payload.text)).toEqual([expect.stringMatching(both), expect.stringMatching(both)])
  const { matters } = await untoldFor(organiser, NOW, eventId)
  expect((await groupTextOf(matters[0]))?.text).toMatch(both)
  const letter = await letterAsShown(session, await signedLetter(session, []))
  expect(letter.time).toBe("2027年1月13日（星期三）7:00报到，2027年1月13日（星期三）8:30开幕。")
})

test("the first notice names the start only until it has begun", async () => {
  const session = await smallSession()
  await published(session)
  const { event } = await eventFor(session.organiser, session.eventId)
  const { snapshot } = await latestPublished(db(), session.eventId)
  const openingAt = async (time: string) =>
    (await loadComingStart({ tx: db(), event, plan: snapshot, now: at("2027-01-13", time) })).opening?.id
  expect([await openingAt("08:29"), await openingAt("08:30")]).toEqual([session.opening, undefined])
})
