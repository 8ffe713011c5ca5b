// @module-tag long
import { expect, test } from "vitest"
import type { UserActor } from "@/lib/kernel/actor"
import { db } from "@/lib/platform/db"
import { createAndArrangePlan } from "@/lib/seating/store/plan"
import { behindLines, previewCopy } from "@/lib/workflows/event-file/queries/parts"
import { nextTime } from "@/lib/workflows/event-file/schema/file"
import { NAMED_TABLES } from "@/lib/workflows/event-file/schema/named-tables"
import { exportEvent } from "@/lib/workflows/event-file/store/export"
import { copyEvent, uploadEvent } from "@/lib/workflows/event-file/store/import"
import words from "@/messages/zh-CN/workflows/eventFile.json"
import { freshDatabase } from "@/tests/support/database"
import { lateDesk } from "../late-change/desk"
import { accepted, codeOf, NOW } from "../publishing/flow"
import { at, smallSession } from "../publishing/session"

freshDatabase()
const title = "云溪县第十九届人民代表大会第三次会议"

async function startOf(eventId: string) {
  const { shortTitle, settings, members, tasks } = await db().event.findUniqueOrThrow({
    where: { id: eventId },
    include: { members: { include: { user: true } }, tasks: true },
  })
  const seated = await db().person.findMany({ where: { participations: { some: { eventId, seats: { some: {} } } } } })
  return {
    shortTitle,
    settings,
    roles: members.map(({ user }) => user.role).sort(),
    tasks: tasks.map((task) => task.title).sort(),
    seated: seated.map(({ name }) => name).sort(),
  }
}

test("next year's copy starts clean after late changes, with its checker, short name and ordinal", {
  tags: "ci",
}, async () => {
  const { session, idOf, asked, confirm } = await lateDesk()
  const { eventId, organiser, outsider } = session
  const copy = async (actor: UserActor, startsOn: string) => {
    const file = await exportEvent(organiser, eventId, { personalData: true, packed: false }, NOW)
    return accepted(await uploadEvent(actor, file?.bytes ?? Buffer.of(), nextTime.parse({ startsOn, title }), NOW))
  }
  // Only somebody who is no deputy may send a substitute.
  await db().participation.update({ where: { id: idOf("赵四") }, data: { category: "OBSERVER" } })
  await db().meetingScope.create({
    data: { meetingId: session.opening, role: "ATTEND", kind: "CATEGORY", ref: "OBSERVER" },
  })
  const before = await startOf(eventId)
  const untouched = await copy(outsider, "2030-01-12")
  expect(untouched.reseated).toEqual([])
  expect((await startOf(untouched.eventId)).roles).toEqual(["ORGANISER"])

  const away = { scope: "event", reason: "住院", approvedBy: "李秋实" }
  accepted(await confirm(asked({ what: "leave", who: idOf("王伟"), ...away })))
  const substitute = { what: "substitute", who: idOf("赵四"), ...away, name: "孙立", post: "副镇长" }
  accepted(await confirm(asked(substitute)))
  const changed = await startOf(eventId)
  expect(changed.tasks.length).toBeGreaterThan(before.tasks.length)
  expect(changed.seated).not.toContain("王伟")

  const next = await copy(organiser, "2028-01-12")
  const kept = { shortTitle: "县人大三次会议", settings: { sessionOfTerm: 3 }, roles: ["CHECKER", "ORGANISER"] }
  expect(next).toMatchObject({ title, people: 5, reseated: ["第一次全体会议"] })
  expect(await startOf(next.eventId)).toMatchObject({ ...kept, tasks: before.tasks, seated: before.seated })

  const pressed = accepted(await copyEvent(organiser, { eventId, title, startsOn: "2029-01-10" }, NOW))
  expect(await startOf(pressed.eventId)).toMatchObject({ ...kept, tasks: before.tasks, seated: before.seated })
  const { along, behind } = accepted(await previewCopy(organiser, { eventId }, NOW))
  expect([along, behind].map((parts) => parts.find(({ table }) => table === "Participation")?.count)).toEqual([5, 1])
})

test("one press copies people, meetings, duty, needs and the body as it has said, at the times before a late change", {
  tags: "ci",
}, async () => {
  const { session, idOf, asked, confirm } = await lateDesk()
  const { eventId, organiser, clerk, outsider, debate } = session
  const { id: bodyId } = await db().body.create({ data: { name: "县人民代表大会", kind: "congress" } })
  await db().event.update({ where: { id: eventId }, data: { bodyId } })
  const hours = { startsAt: at("2027-01-13", "18:00"), endsAt: at("2027-01-14", "08:00") }
  const held = { holderId: idOf("周海燕"), takenAt: hours.startsAt, note: "一切正常" }
  await db().dutyShift.create({ data: { eventId, role: "staff", plannedAs: "workday", ...hours, ...held } })
  await db().bedNeed.create({
    data: { participationId: idOf("王伟"), arrivesOn: "2027-01-12", leavesOn: "2027-01-14" },
  })
  for (const from of ["15:00", "16:00"])
    accepted(await confirm(asked({ what: "time", meetingId: debate, day: "2027-01-13", from })))

  const preview = accepted(await previewCopy(organiser, { eventId }, NOW))
  expect(preview).toMatchObject({ startsOn: "2028-01-12", restored: ["代表团审议"], relocated: [] })
  const countsOf = (parts: typeof preview.along) => Object.fromEntries(parts.map(({ table, count }) => [table, count]))
  expect(countsOf(preview.along)).toMatchObject({ Body: 1, Participation: 5, Meeting: 2, DutyShift: 1, BedNeed: 1 })
  expect(countsOf(preview.behind)).toMatchObject({ LateChange: 2, Notice: 1, PlanVersion: 1 })

  const input = { eventId, title, startsOn: "2028-01-11" }
  const refused = [
    await copyEvent(clerk, input, NOW),
    await copyEvent(outsider, input, NOW),
    await previewCopy(outsider, input, NOW),
  ]
  expect(refused.map(codeOf)).toEqual(["not_allowed", "no_such_event", "no_such_event"])
  const made = accepted(await copyEvent(organiser, input, NOW))
  expect(accepted(await previewCopy(organiser, made, NOW)).along).toEqual(preview.along)
  const where = { eventId: made.eventId }
  expect(await db().event.findUnique({ where: { id: made.eventId } })).toMatchObject({ bodyId, endsOn: "2028-01-12" })
  expect(await db().meeting.findFirst({ where: { ...where, title: "代表团审议" } })).toMatchObject({
    startsAt: at("2028-01-11", "14:30"),
    endsAt: at("2028-01-11", "17:00"),
  })
  expect(await db().dutyShift.findMany({ where })).toMatchObject([
    { startsAt: at("2028-01-11", "18:00"), takenAt: null, note: "" },
  ])
  expect(await db().bedNeed.findMany({ where: { participation: where } })).toMatchObject([{ arrivesOn: "2028-01-10" }])

  await db().meeting.update({ where: { id: debate }, data: { startsAt: at("2027-01-13", "16:15") } })
  expect(accepted(await previewCopy(organiser, { eventId }, NOW)).restored).toEqual([])
})

test("an export names what stays behind, with its counts and nothing of another event", { tags: "ci" }, async () => {
  const [{ session }, { session: other }] = [await lateDesk(), await lateDesk()]
  const { eventId, opening, organiser } = session
  const { id: bodyId } = await db().body.create({ data: { name: "镇人民代表大会", kind: "congress" } })
  await db().event.update({ where: { id: eventId }, data: { bodyId } })
  const { id: intakeId } = await db().suggestionIntake.create({
    data: { eventId, bodyId, title: "二次会议", year: 2027, kind: "session" },
  })
  const suggestion = { intakeId, kind: "suggestion", state: "draft", title: "关于河道清淤的建议" }
  await db().suggestion.createMany({ data: [suggestion, suggestion, suggestion] })
  const { id: placeId } = await db().place.create({ data: { name: "机关" } })
  const ride = {
    fromId: placeId,
    toId: placeId,
    shape: "ONE_WAY",
    at: NOW,
    createdAt: NOW,
    originKind: "form",
    state: "WAITING",
  }
  const request = { ...ride, askedById: organiser.id, askedByName: organiser.name }
  await db().carRequest.createMany({
    data: [
      { ...request, meetingId: opening, payerEventId: eventId },
      { ...request, payerEventId: eventId },
      { ...request, meetingId: other.opening },
    ],
  })
  expect(await behindLines(eventId, true, "zh-CN")).toEqual([
    expect.stringMatching(/所属机构 1、.*用车申请 2、议案建议 3。/),
  ])
  expect(await behindLines(other.eventId, false, "zh-CN")).toEqual([
    expect.not.stringMatching(/所属机构|议案建议/),
    expect.stringContaining("通知 1"),
  ])
})

test("every table of an event has a name in these lists, or is declared a detail", () => {
  expect(NAMED_TABLES.map(([name]) => name).sort()).toEqual(Object.keys(words.tables).sort())
})

test("a day that only a late change had filled is not copied", async () => {
  const { session, asked, confirm } = await lateDesk()
  const { eventId, organiser, debate } = session
  await db().event.update({ where: { id: eventId }, data: { startsOn: "2027-01-13", endsOn: "2027-01-14" } })
  accepted(await confirm(asked({ what: "time", meetingId: debate, day: "2027-01-14", from: "09:00" })))
  const copy = accepted(await copyEvent(organiser, { eventId, title, startsOn: "2030-01-16" }, NOW))
  expect(await db().event.findUnique({ where: { id: copy.eventId } })).toMatchObject({ endsOn: "2030-01-16" })
})

test("the delegations of a session with a term rotate, also in next year's copy", async () => {
  const { eventId, organiser, opening } = await smallSession("rotating")
  await db().seatingPlan.deleteMany({ where: { eventId } })
  await db().event.update({
    where: { id: eventId },
    data: { settings: { term: "第十九届", sessionOfTerm: 1, sessionsInTerm: 3 } },
  })
  accepted(await createAndArrangePlan(organiser, eventId, opening))
  const seatsIn = async (id: string) => {
    const seats = await db().seatAssignment.findMany({
      where: { plan: { eventId: id } },
      include: { participation: { include: { person: true } } },
    })
    return seats.map(({ seatId, participation }) => `${participation.person.name} ${seatId}`).sort()
  }
  const next = accepted(await copyEvent(organiser, { eventId, title, startsOn: "2028-01-12" }, NOW))
  expect(next.reseated).toEqual(["第一次全体会议"])
  expect(await seatsIn(next.eventId)).not.toEqual(await seatsIn(eventId))
})

test("a seat that was closed for a meeting is in use again in next year's copy", async () => {
  const { session, asked, confirm, seats } = await lateDesk()
  const { eventId, organiser, planId } = session
  const before = Object.values(await seats())
  const { hallId } = await db().seatingPlan.findUniqueOrThrow({ where: { id: planId } })
  accepted(await confirm(asked({ what: "seat", hallId, seat: "1排2座" })))
  expect(Object.values(await seats())).not.toEqual(before)
  const next = accepted(await copyEvent(organiser, { eventId, title, startsOn: "2028-01-12" }, NOW))
  const plan = await db().seatingPlan.findFirstOrThrow({ where: { eventId: next.eventId } })
  expect([plan.settings, next.reseated]).toMatchObject([{ closed: [] }, ["第一次全体会议"]])
})

test("whoever chaired or spoke before a late change does so again in the copy, unless somebody else was named since", async () => {
  const { session, idOf, asked, confirm, chairedBy } = await lateDesk()
  const { eventId, organiser, opening } = session
  await db().meeting.update({ where: { id: opening }, data: { chairText: "李龚" } })
  await db().agendaItem.create({ data: { meetingId: opening, position: 0, title: "工作报告", speaker: "县长 张三" } })
  const away = { what: "leave", scope: `meeting:${opening}`, reason: "住院", approvedBy: "李秋实" }
  const answers = { ...chairedBy("王伟"), [`meetings:SPEAK ${opening}`]: idOf("赵四") }
  for (const name of ["李龚", "张三"]) accepted(await confirm(asked({ ...away, who: idOf(name) }, { answers })))
  accepted(await confirm(asked({ what: "details", who: idOf("李龚"), name: "李恭" })))
  const rolesInCopy = async (startsOn: string) => {
    const made = accepted(await copyEvent(organiser, { eventId, title, startsOn }, NOW))
    const where = { meeting: { eventId: made.eventId, kind: "PLENARY" } }
    const named = await db().meetingScope.findMany({
      where: { ...where, kind: "PERSON" },
      select: { role: true, participation: { select: { person: { select: { name: true } } } } },
    })
    const { speaker, meeting } = await db().agendaItem.findFirstOrThrow({ where, include: { meeting: true } })
    return [meeting.chairText, speaker, ...named.map(({ role, participation }) => role + participation?.person.name)]
  }
  expect(await rolesInCopy("2028-01-12")).toEqual(["李恭", "县长 张三", "CHAIR李恭"])
  expect(accepted(await previewCopy(organiser, { eventId }, NOW))).toMatchObject({ recast: ["第一次全体会议"] })

  await db().meeting.update({ where: { id: opening }, data: { chairText: "赵四" } })
  const chair = { meetingId: opening, role: "CHAIR" } as const
  await db().meetingScope.updateMany({ where: chair, data: { participationId: idOf("赵四") } })
  expect(await rolesInCopy("2029-01-10")).toEqual(["赵四", "县长 张三", "CHAIR赵四"])
})
