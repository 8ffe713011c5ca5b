// @module-tag long
import { expect, test } from "vitest"
import { meetingPlansOf } from "@/lib/core/meetings/queries/plan"
import { updateMeetingInput } from "@/lib/core/meetings/schema"
import { setAgenda } from "@/lib/core/meetings/store/agenda"
import { updateMeeting } from "@/lib/core/meetings/store/update"
import { participantsOf } from "@/lib/core/people/queries/participants"
import { buildRoll } from "@/lib/day/attendance/rules/roll"
import { db } from "@/lib/platform/db"
import { peopleClashes } from "@/lib/schedule/conflicts/rules/people-clashes"
import { prepare } from "@/lib/schedule/conflicts/rules/prepare"
import { latestPublished } from "@/lib/session/itineraries/queries/versions"
import { itinerariesOf } from "@/lib/session/itineraries/rules/itineraries"
import { smallMeetingFor } from "@/lib/workflows/small-meetings/queries/meeting"
import { previewMeeting } from "@/lib/workflows/small-meetings/queries/preview"
import { previewInput } from "@/lib/workflows/small-meetings/schema"
import { sendMeetingNotice } from "@/lib/workflows/small-meetings/store/announce"
import { freshDatabase } from "@/tests/support/database"
import { accepted, MONDAY, refusalOf, smallOffice } from "@/tests/support/small-office"

freshDatabase()

test("a call for an agenda item reaches notices, conflicts and the roll, and follows changes", async () => {
  const { admin, hold, correct, personIds } = await smallOffice("办公室", ["何立秋", "崔青山"])
  const when = { day: "2027-03-09", from: "09:00", to: "12:00", endDay: "" }
  const form = { ...when, names: "崔青山（列席第3项，10:40到）", agenda: "学习\n审计；列席：县审计局\n预算" }
  await expect(hold({ ...form, agenda: "学习" })).rejects.toThrow("call_item_missing")
  const { meetingId, eventId } = await hold(form)
  accepted(await sendMeetingNotice(admin, { meetingId }, MONDAY))
  const { body } = await db().notice.findFirstOrThrow()
  expect(body).toContain("崔青山（列席第3项，10:40到）")
  expect(body).toMatch(/县审计局.*（列席第2项，约09:50到）/)
  const names = "何立秋（带材料）\nJo Park (bring slides)"
  const other = accepted(
    await previewMeeting(admin, previewInput.parse({ ...when, to: "10:00", personIds, names }), MONDAY),
  )
  expect(Object.keys(other.busy)).toEqual([personIds[0]])
  expect.soft(other.unread).toEqual(expect.arrayContaining(["带材料", "bring slides"]))

  const participants = await participantsOf(eventId)
  const { id } = participants.find(({ name }) => name === "崔青山")
  const stored = async () => (await meetingPlansOf(eventId))[0]
  const meeting = await stored()
  const clashes = (minutes: number) => {
    const scopes = [{ role: "ATTEND", kind: "PERSON", ref: "", participationId: id }]
    const meetings = [meeting, { ...meeting, id: "other", to: meeting.from + minutes, scopes }]
    const plan = { meetings, participants, rooms: [], outside: [], travel: {} }
    return peopleClashes(prepare(plan as never), () => false, true).map((finding) => finding.minutes)
  }
  expect([clashes(100), clashes(115)]).toEqual([[], [15]])

  const published = async () => (await latestPublished(db(), eventId)).snapshot
  const plan = await published()
  const context = {
    plan,
    settings: (await smallMeetingFor(admin, meetingId)).event.settings,
    presence: new Map(),
    mandates: [],
    now: MONDAY,
    assembly: "congress",
  }
  expect(buildRoll(meetingId, context as never).people.find((person) => person.id === id)).toMatchObject({
    member: false,
    due: { from: Date.parse("2027-03-09T02:40Z") },
  })
  const entry = async () => itinerariesOf(await published()).get(id)[0]
  await correct(meetingId, { from: "14:00", to: "17:00" })
  expect(await entry()).toMatchObject({ startsAt: "2027-03-09T07:40:00.000Z", note: "列席第3项，15:40到（预算）" })
  await correct(meetingId, { agenda: "学习\n预算\n审计；列席：县审计局" })
  expect((await entry()).note).toBe("列席第2项，约14:50到（预算）")
  expect(await db().participation.count({ where: { person: { isPlaceholder: true } } })).toBe(1)
  await expect(correct(meetingId, { agenda: "学习\n审计" })).rejects.toThrow("call_item_removed")
  await correct(meetingId, { names: "崔青山（第2项，2:30到）" })
  expect((await entry()).note).toContain("14:30到")
  await correct(meetingId, { wholeMeeting: [personIds[1]] })
  expect((await entry()).note).toBe("")

  const save = async (scopeText: string) =>
    refusalOf(
      await updateMeeting(admin, updateMeetingInput.parse({ ...(await stored()), ...when, meetingId, scopeText })),
    )
  expect(await save("崔青山（第9项）")).toBe("call_item_missing")
  expect(await save("崔青山（第3项，带材料）")).toBe("call_unread")
  await save("何立秋、崔青山（议题三，10:20到）")
  await save((await stored()).scopeText)
  const { revision, agenda, scopes } = await stored()
  expect(scopes[1]).toMatchObject({ agendaItems: [3], arrivalMinutes: 80 })
  accepted(await setAgenda(admin, { eventId, meetingId, revision, items: [...agenda].reverse() }))
  expect((await stored()).scopeText).toBe("何立秋、崔青山（列席第1项）")
  expect((await stored()).scopes[1].agendaItems).toEqual([1])
})
