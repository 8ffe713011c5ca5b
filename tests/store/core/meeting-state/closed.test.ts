// @module-tag long
import { randomUUID } from "node:crypto"
import { expect, test } from "vitest"
import { offersFor, openOffers } from "@/lib/core/directory/queries/offers"
import { deleteEvent, setArchived } from "@/lib/core/events/store/remove"
import { meetingPlansOf } from "@/lib/core/meetings/queries/plan"
import { setAgenda } from "@/lib/core/meetings/store/agenda"
import { cancelMeeting } from "@/lib/core/meetings/store/cancel"
import { createMeeting } from "@/lib/core/meetings/store/create"
import { moveMeetings } from "@/lib/core/meetings/store/move"
import { deleteMeeting } from "@/lib/core/meetings/store/remove"
import { updateMeeting } from "@/lib/core/meetings/store/update"
import { audience } from "@/lib/core/notices/schema"
import { remindOpen } from "@/lib/core/notices/store/remind"
import { sendNotice } from "@/lib/core/notices/store/send"
import { updateParticipant } from "@/lib/core/people/store/edit"
import { deleteGroup, updateGroup } from "@/lib/core/people/store/groups"
import { deleteParticipants } from "@/lib/core/people/store/remove"
import { undoableFor } from "@/lib/core/undo-steps/queries/undoable"
import { readRoll } from "@/lib/day/attendance/queries/roll"
import { minutesFor } from "@/lib/follow-up/minutes/queries/minutes"
import type { UserActor } from "@/lib/kernel/actor"
import type { Outcome } from "@/lib/kernel/outcome"
import { db } from "@/lib/platform/db"
import { applyArrangement } from "@/lib/schedule/arrangement/store/apply"
import { latestPublished } from "@/lib/session/itineraries/queries/versions"
import { changesFormat } from "@/lib/session/itineraries/schema/itinerary"
import { waitingFor } from "@/lib/workflows/inbox/queries/waiting"
import { changeMeetingState } from "@/lib/workflows/proceedings/store"
import { publishVersion } from "@/lib/workflows/publishing/store/publish"
import { proposeVersion } from "@/lib/workflows/review/store/submit"
import { holdInput } from "@/lib/workflows/small-meetings/schema"
import { sendMeetingNotice } from "@/lib/workflows/small-meetings/store/announce"
import { holdMeeting } from "@/lib/workflows/small-meetings/store/hold"
import { addRoom } from "@/lib/workflows/small-meetings/store/office"
import { takeOffers } from "@/lib/workflows/small-meetings/store/take-offers"
import { undoOrRedo } from "@/lib/workflows/undo/store/turn"
import { fromCalendar, fromSchedule } from "@/tests/store/core/holds/files"
import { ask, deputy, event, minutesAt, room } from "@/tests/store/core/meetings/stage"
import { lateDesk } from "@/tests/store/workflows/late-change/desk"
import { accepted, checked, codeOf, NOW, published } from "@/tests/store/workflows/publishing/flow"
import { addPerson, at, smallSession } from "@/tests/store/workflows/publishing/session"
import { call, outcomeOf, tokenOf } from "@/tests/support/api/client"
import { freshDatabase } from "@/tests/support/database"
import { makeChange, undoAndReview } from "@/tests/support/late-change"
import { moveMeeting } from "@/tests/support/move-meeting"
import { makeUser } from "@/tests/support/users"

freshDatabase()

type Ways = Record<string, () => Promise<Outcome<unknown>>>
const close = async (actor: UserActor, eventId: string, meetingId: string, now: Date) =>
  accepted(await changeMeetingState(actor, { eventId, meetingId, to: "closed" }, now))
const mails = () => db().outboxMessage.count()

async function expectRefused(ways: Ways, code = "meeting_closed") {
  const before = await mails()
  const codes: Record<string, string> = {}
  for (const [name, way] of Object.entries(ways)) codes[name] = codeOf(await way())
  expect(codes).toEqual(Object.fromEntries(Object.keys(ways).map((name) => [name, code])))
  expect(await mails()).toBe(before)
}

test("no way into the plan changes a closed meeting, until it is opened again with a reason", async () => {
  const { eventId, actor } = await event()
  const [roomId, other] = [await room(), await room()]
  const chair = await deputy(eventId)
  const fields = { code: "1", people: [{ role: "CHAIR" as const, participationId: chair.id }] }
  const { id: meetingId } = accepted(await createMeeting(actor, ask(eventId, "甲", "09:00-10:00", roomId, fields)))
  accepted(await fromCalendar(actor, eventId, { id: "2", title: "乙", span: "14:00-15:00", roomId }))
  const imported = await db().meeting.findFirstOrThrow({ where: { eventId, title: "乙" } })
  const seen = async () => {
    const { revision } = await db().meeting.findUniqueOrThrow({ where: { id: meetingId } })
    return { eventId, meetingId, revision }
  }
  const items = [{ title: "听取报告", minutes: 30, speaker: "" }]
  accepted(await setAgenda(actor, { ...(await seen()), items }))
  const stepId = (await undoableFor(actor, { eventId, area: "meetings" }))?.undo[0]?.id ?? ""
  const evening = at("2027-01-12", "18:00")
  for (const id of [meetingId, imported.id]) await close(actor, eventId, id, evening)
  const before = await meetingPlansOf(eventId)

  const later = { from: minutesAt("11:00"), to: minutesAt("12:00"), roomId }
  const form = async (span: string, place: string, more: object = fields) =>
    updateMeeting(actor, { ...ask(eventId, "甲", span, place, more), ...(await seen()) })
  await expectRefused({
    time: () => form("09:00-10:30", roomId),
    room: () => form("09:00-10:00", other),
    people: () => form("09:00-10:00", roomId, { ...fields, scopeText: "全体代表" }),
    agenda: async () => setAgenda(actor, { ...(await seen()), items: [] }),
    board: async () => moveMeeting(actor, { ...(await seen()), ...later, family: true }),
    several: async () => moveMeetings(actor, { eventId, moves: [{ ...(await seen()), ...later }] }),
    arrangement: async () => applyArrangement(actor, { eventId, moves: [{ ...(await seen()), ...later }] }),
    calendar: () => fromCalendar(actor, eventId, { id: "2", title: "乙", span: "16:00-17:00", roomId }),
    undo: () => undoOrRedo(actor, { eventId, stepId, redo: false }),
    cancel: async () => cancelMeeting(actor, await seen(), evening),
    removeChair: () => deleteParticipants(actor, { eventId, ids: [chair.id] }),
    remove: () => deleteMeeting(actor, { eventId, meetingId, confirmed: true }),
    removeEvent: () => deleteEvent(actor, eventId),
  })
  const row = { id: "1", title: "甲", span: "11:00-12:00", roomId }
  expect(await fromSchedule(actor, eventId, row)).toMatchObject({ refusal: { code: "nothing_to_import" } })
  expect(await meetingPlansOf(eventId)).toEqual(before)
  expect(await form("09:00-10:30", roomId)).toMatchObject({ refusal: { title: "甲" } })

  accepted(await createMeeting(actor, ask(eventId, "丙", "19:00-20:00", roomId)))
  accepted(await changeMeetingState(actor, { eventId, meetingId, to: "reopened", reason: "结束时间有误" }, evening))
  accepted(await form("09:00-10:30", roomId))
})

test("a session goes on changing its people, and its closed meeting keeps those that it had", async () => {
  const { session, idOf, asked, confirm } = await lateDesk()
  const { eventId, organiser, debate: meetingId } = session
  const moved = accepted(await confirm(asked({ what: "time", meetingId, day: "2027-01-13", from: "15:00" })))
  await published(session)
  const groups = await db().group.findMany({ where: { eventId }, orderBy: { position: "asc" } })
  const [own = "", next = ""] = groups.map(({ id }) => id)
  const regroup = (name: string, groupId: string) =>
    updateParticipant(organiser, { eventId, id: idOf(name), patch: { groupId } })
  accepted(await regroup("赵四", own))
  const proposed = await checked(session)
  const evening = at("2027-01-13", "18:00")
  await close(organiser, eventId, meetingId, evening)
  const kept = async () => [
    (await latestPublished(db(), eventId))?.snapshot.meetings.find(({ id }) => id === meetingId),
    (await readRoll({ eventId, meetingId }, evening))?.people.filter(({ expected }) => expected).map(({ id }) => id),
    (await minutesFor(organiser, meetingId, evening))?.written.head.present,
  ]
  const before = await kept()
  expect(before[2]).toBe("李龚、王伟")

  await expectRefused({ publish: () => publishVersion(organiser, proposed, evening) }, "version_changes_closed")
  await expectRefused({
    undoLateChange: () => undoAndReview(organiser, { eventId, changeId: moved.changeId }, evening),
    removePerson: () => deleteParticipants(organiser, { eventId, ids: [idOf("王伟")] }),
    removeDelegation: () => deleteGroup(organiser, { eventId, id: own }),
  })
  accepted(await regroup("王伟", next))
  accepted(await updateGroup(organiser, { eventId, id: own, kind: "DELEGATION", name: "城区代表团", shortName: "" }))
  const mistake = await addPerson(eventId, "钱五", own, false)
  accepted(await deleteParticipants(organiser, { eventId, ids: [mistake] }))
  expect((await published(session, evening)).affected).toBe(2)
  // These two hear of their delegation, and nobody hears of the closed meeting.
  const { id: versionId } = await db().planVersion.findFirstOrThrow({
    where: { eventId, status: "PUBLISHED" },
    orderBy: { number: "desc" },
  })
  const parts = await db().noticeRecipient.findMany({ where: { notice: { versionId } } })
  const news = parts.flatMap(({ participationId, changes }) =>
    changesFormat.open(changes).map(({ code }) => `${participationId} ${code}`),
  )
  expect(new Set(news)).toEqual(new Set(["赵四", "王伟"].map((name) => `${idOf(name)} late_change`)))
  expect(await kept()).toEqual(before)
})

test("a late change passes by a meeting that was closed before its time", async () => {
  const { session, idOf, asked, seats } = await lateDesk()
  const { eventId, organiser, opening: meetingId } = session
  await close(organiser, eventId, meetingId, at("2027-01-13", "09:30"))
  const now = at("2027-01-13", "09:40")
  const present = async () => (await minutesFor(organiser, meetingId, now))?.written.head.present
  const before = [await seats(), await meetingPlansOf(eventId), await present()]
  const leave = asked({ what: "leave", who: idOf("李龚"), scope: "event", reason: "住院", approvedBy: "主任" })
  accepted(await makeChange(organiser, leave, now))
  expect([await seats(), await meetingPlansOf(eventId), await present()]).toEqual(before)
})

test("an absence can be taken back after a meeting has closed, which keeps its chair and the leave", async () => {
  const { session, idOf, asked, confirm, chairedBy } = await lateDesk()
  const { eventId, organiser, opening: meetingId } = session
  const leave = { what: "leave", who: idOf("李龚"), scope: "event", reason: "住院", approvedBy: "主任" }
  const { changeId } = accepted(await confirm(asked(leave, { answers: chairedBy("王伟") })))
  await published(session)
  const noon = at("2027-01-13", "12:00")
  await close(organiser, eventId, meetingId, noon)
  accepted(await undoAndReview(organiser, { eventId, changeId }, noon))
  const chairs = await db().meetingScope.findMany({ where: { meetingId, role: "CHAIR" } })
  expect(chairs.map(({ participationId }) => participationId)).toEqual([idOf("王伟")])
  const { head } = (await minutesFor(organiser, meetingId, noon))?.written ?? {}
  expect(head?.leave).toBe("李龚")
  const roll = await readRoll({ eventId, meetingId }, noon)
  expect(roll?.people.filter(({ away }) => away).map(({ name }) => name)).toEqual(["李龚"])
})

test("a closed small meeting takes no offer, no correction and no other people, and the API says why", async () => {
  const clerk = await makeUser("丁小满", "CLERK")
  const { id: roomId } = accepted(await addRoom(clerk, { venue: "机关", layout: "回形", name: "二会", capacity: 24 }))
  const member = (name: string, more: object = {}) => ({ person: { create: { name, email: "a@example.cn" } }, ...more })
  const members = { create: [member("林雅琴"), member("董学军"), member("马晓东", { fromDay: "2027-12-01" })] }
  const keepers = { create: { userId: clerk.id } }
  const { id: bodyId } = await db().body.create({ data: { name: "法工委", kind: "committee", keepers, members } })
  const day = "2027-08-03"
  const form = holdInput.parse({ title: "法工委会议", day, from: "10:00", to: "11:30", roomId, bodyId })
  const { meetingId, eventId } = accepted(await holdMeeting(clerk, form, NOW))
  accepted(await sendMeetingNotice(clerk, { meetingId }, NOW))
  const now = at(day, "11:00")
  await close(clerk, eventId, meetingId, now)
  await db().bodyMember.updateMany({ where: { bodyId, person: { name: "董学军" } }, data: { untilDay: "2027-08-02" } })
  await db().bodyMember.updateMany({ where: { bodyId, person: { name: "马晓东" } }, data: { fromDay: day } })
  const offers = async () => (await openOffers(db(), clerk, { id: eventId, startsOn: day })).map(({ key }) => key)
  const shown = await offers()
  const { id } = await db().participation.findFirstOrThrow({ where: { eventId, person: { name: "董学军" } } })

  await expectRefused({
    offer: () => takeOffers(clerk, { eventId, shown, accepted: shown }, now),
    notice: () => sendMeetingNotice(clerk, { meetingId }, now),
    category: () => updateParticipant(clerk, { eventId, id, patch: { category: "AUDITOR" } }),
    reminder: () => remindOpen(clerk, eventId, null, now),
  })
  expect(await offers()).toHaveLength(2)
  expect([await offersFor(clerk, eventId, now), await waitingFor(clerk, now)]).toEqual([[], []])

  const token = await tokenOf(clerk)
  const path = `/meetings/${meetingId}`
  const answers = [
    await call(token, `PATCH ${path}`, { endsAt: `${day}T12:00:00+08:00` }),
    await call(token, `PATCH ${path}`, { personIds: [] }),
    await call(token, `DELETE ${path}`),
    await call(token, `POST ${path}/notices`),
  ]
  expect(answers.map(outcomeOf)).toEqual(answers.map(() => "409 meeting_closed"))
  expect(answers[0]?.body.detail).toMatch(/法工委会议.*(重新开启|open it again)/)
})

test("an archived event publishes nothing and tells nobody", async () => {
  const session = await smallSession(randomUUID())
  const { eventId, organiser } = session
  await published(session)
  const versionId = await checked(session)
  accepted(await setArchived(organiser, eventId, true))
  const notice = { eventId, title: "通知", body: "正文", answerBy: null, wantsAnswer: false, meetingId: null }
  const to = { ...audience.parse({}), participationIds: Object.values(session.people) }
  await expectRefused(
    {
      publish: () => publishVersion(organiser, versionId, NOW),
      propose: () => proposeVersion(organiser, eventId, "", NOW),
      notice: () => sendNotice(organiser, { ...notice, asksAbout: "NOTICE", audience: to }, NOW),
      reminder: () => remindOpen(organiser, eventId, null, NOW),
    },
    "event_archived",
  )
})

test("once all of an event has closed, a late change takes no leave", async () => {
  const { session, idOf, asked, confirm } = await lateDesk()
  const { eventId, organiser, opening, debate } = session
  for (const id of [opening, debate]) await close(organiser, eventId, id, at("2027-01-13", "18:00"))
  const leave = asked({ what: "leave", who: idOf("李龚"), scope: "event", reason: "住院", approvedBy: "主任" })
  expect(codeOf(await confirm(leave))).toBe("meeting_closed")
})
