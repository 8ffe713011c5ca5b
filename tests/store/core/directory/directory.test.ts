import { describe, expect, it } from "vitest"
import { importRosterFile } from "@/lib/cli/demo/import-files"
import { bodiesOf, membersOn } from "@/lib/core/directory/queries/bodies"
import { keeperChoices } from "@/lib/core/directory/queries/body-pages"
import { matchNames } from "@/lib/core/directory/queries/match-names"
import { offersFor } from "@/lib/core/directory/queries/offers"
import { findPersons, peoplePage } from "@/lib/core/directory/queries/people"
import { personPage } from "@/lib/core/directory/queries/person"
import { unitFor, unitsPage } from "@/lib/core/directory/queries/units"
import { waiting } from "@/lib/core/directory/queries/waiting"
import {
  addMembersInput,
  addPersonInput,
  directoryView,
  replaceMemberInput,
  unitInput,
  updateMemberInput,
  updatePersonInput,
} from "@/lib/core/directory/schema/inputs"
import { bodyFromEvent, setEventBody, takeBody, takePersons } from "@/lib/core/directory/store/event-people"
import { addMembers, endMember, replaceMember, updateMember } from "@/lib/core/directory/store/members"
import { mergePersons, splitPersons } from "@/lib/core/directory/store/merge"
import { settleOffers } from "@/lib/core/directory/store/offers"
import { addPerson, updatePerson } from "@/lib/core/directory/store/people"
import { saveUnit } from "@/lib/core/directory/store/units"
import { currentEvents } from "@/lib/core/events/queries/current"
import { previewImport } from "@/lib/core/guest-list/queries/import-preview"
import { importEventPeople } from "@/lib/core/guest-list/store/import"
import { listedPeople } from "@/lib/core/people/queries/participants"
import { deleteParticipants } from "@/lib/core/people/store/remove"
import { bodyAttendance, personAttendance } from "@/lib/day/absence-rules/queries/across"
import { absencesFor } from "@/lib/day/absence-rules/queries/page-data"
import { chosenSeries, seriesIn } from "@/lib/day/absence-rules/rules/series"
import { figuresOf } from "@/lib/day/absence-rules/rules/statistics"
import { bodyRulesInput, enterRecordsInput } from "@/lib/day/absence-rules/schema/inputs"
import { saveBodyRules } from "@/lib/day/absence-rules/store/decide"
import { enterRecords } from "@/lib/day/absence-rules/store/enter"
import type { UserActor } from "@/lib/kernel/actor"
import { db } from "@/lib/platform/db"
import { dueToErase } from "@/lib/workflows/privacy/queries/due"
import { eraseUnlisted } from "@/lib/workflows/privacy/store/erase"
import { accepted, codeOf, NOW } from "@/tests/store/workflows/publishing/flow"
import { freshDatabase } from "@/tests/support/database"
import { makeEvent, makeUser } from "../people/office"
import { bodyWith, importInto, sheetOf } from "./office"

freshDatabase()

const LIST =
  "姓名,单位,会内职务,排名,手机\n欧阳志远,县人大,主任,1,13800000001\n钱二,县医院,副主任,2,\n孙三,财政局,委员,3,"
let accounts = 0
const organiser = (): Promise<UserActor> => makeUser(`organiser ${++accounts}`, "ORGANISER")
const namesSeenBy = async (actor: UserActor, view: object = {}) =>
  (await peoplePage(actor, directoryView.parse(view), NOW))?.rows.map(({ name }) => name).sort()

/** A committee of three with a meeting that has taken them. */
async function committee(more: object = {}) {
  const actor = await organiser()
  const { bodyId, member } = await bodyWith(actor, "常委会", LIST, more)
  const eventId = await makeEvent({ user: actor })
  accepted(await takeBody(actor, { eventId, bodyId, category: "", own: true }))
  return { actor, bodyId, member, eventId }
}

describe("who sees the directory", () => {
  it("an office with one organiser is offered its clerks as keepers, but none who only does seats", async () => {
    const actor = await organiser()
    const [fresh, people, seats] = await Promise.all(["新人", "名单", "座次"].map((name) => makeUser(name, "CLERK")))
    await makeEvent({ user: actor }, { user: people, areas: ["people"] }, { user: seats, areas: ["seating"] })
    const ticked = (await keeperChoices(actor, null)).filter((choice) => choice.ticked).map(({ id }) => id)
    expect(ticked.sort()).toEqual([fresh.id, people.id].sort())
  })

  it("a body, its people and their units are seen by its keepers, and by nobody who could not see them before", async () => {
    const clerk = await makeUser("keeping clerk", "CLERK")
    const checker = await makeUser("checker", "CHECKER")
    const { bodyId, member, eventId } = await committee({ keeperIds: [clerk.id, checker.id] })
    const stranger = await organiser()
    const seatClerk = await makeUser("seat clerk", "CLERK", { eventId })
    const { personId, id: memberId } = member("钱二")
    expect(await namesSeenBy(clerk)).toEqual(["孙三", "欧阳志远", "钱二"])
    expect((await personPage(clerk, personId, 1))?.events.total).toBe(0)
    expect(await personAttendance(clerk, personId, "2027", NOW)).toBeNull()
    accepted(
      await updatePerson(clerk, updatePersonInput.parse({ personId, name: "钱二", sex: "", phone: "138 0000 0002" })),
    )
    expect((await listedPeople(eventId)).find(({ name }) => name === "钱二")?.phone).toBe("13800000002")
    expect(await namesSeenBy(checker)).toBeUndefined()
    for (const outsider of [stranger, seatClerk]) {
      expect(await namesSeenBy(outsider)).toEqual([])
      expect(await bodiesOf(outsider)).toEqual([])
      expect(await membersOn(outsider, bodyId, "2027-01-05")).toEqual([])
      expect(await personPage(outsider, personId, 1)).toBeNull()
      expect((await unitsPage(outsider, directoryView.parse({})))?.rows).toEqual([])
      expect(await matchNames(outsider, ["钱二"])).toMatchObject([{ found: "none" }])
      expect(codeOf(await endMember(outsider, { memberId, untilDay: "2027-01-01" }))).toBe("no_such_member")
    }
    const own = await bodyWith(stranger, "座谈人员", LIST)
    expect(own.member("欧阳志远").personId).not.toBe(member("欧阳志远").personId)
    expect(
      codeOf(await addMembers(stranger, addMembersInput.parse({ bodyId: own.bodyId, personIds: [personId] }))),
    ).toBe("no_such_person")
    expect(codeOf(await saveUnit(stranger, unitInput.parse({ before: "财政局", name: "县财政局" })))).toBe(
      "unit_shared",
    )
  })
})

it("finds people by a part of their name, by pinyin and by unit, and pages them", async () => {
  const { actor, bodyId } = await committee()
  for (const [q, found] of [
    ["志远", ["欧阳志远"]],
    ["oyzy", ["欧阳志远"]],
    ["qian", ["钱二"]],
    ["孙　三", ["孙三"]],
    ["财政", ["孙三"]],
    ["%", []],
    ["_", []],
  ] as const)
    expect(await namesSeenBy(actor, { q }), q).toEqual(found)
  await importInto(
    actor,
    bodyId,
    `姓名\n${Array.from({ length: 60 }, (_, at) => `周${String.fromCharCode(0x4e00 + at * 9)}明`).join("\n")}`,
  )
  expect(await peoplePage(actor, directoryView.parse({ page: 99 }), NOW)).toMatchObject({
    total: 63,
    page: 2,
    rows: { length: 13 },
  })
  const twin = addPersonInput.parse({ name: "钱 二", sex: "", unit: "县中学" })
  expect(codeOf(await addPerson(actor, twin))).toBe("name_known")
  accepted(await addPerson(actor, { ...twin, namesake: true }))
  expect((await matchNames(actor, ["孙 三", "钱二", "钱二（县中学）", "无名"])).map(({ found }) => found)).toEqual([
    "one",
    "several",
    "one",
    "none",
  ])
  expect(await findPersons(actor, "钱二", 5)).toHaveLength(2)
})

it("offers a replaced, a departed and a re-ranked member to the coming meeting, once", async () => {
  const { actor, bodyId, member, eventId } = await committee()
  const list = async () => (await listedPeople(eventId)).map(({ name, duty, rank }) => `${name} ${duty} ${rank}`)
  expect(await list()).toEqual(["欧阳志远 主任 1", "钱二 副主任 2", "孙三 委员 3"])
  const successor = { memberId: member("钱二").id, fromDay: "2027-01-10", person: { name: "李四", sex: "" } }
  accepted(await replaceMember(actor, replaceMemberInput.parse(successor)))
  accepted(await endMember(actor, { memberId: member("孙三").id, untilDay: "2027-01-11" }))
  accepted(
    await updateMember(actor, updateMemberInput.parse({ memberId: member("欧阳志远").id, role: "主任", rank: 5 })),
  )
  expect((await membersOn(actor, bodyId, "2027-01-09")).map(({ name }) => name)).toEqual(["钱二", "孙三", "欧阳志远"])
  expect(
    codeOf(
      await addMembers(
        actor,
        addMembersInput.parse({ bodyId, personIds: [member("孙三").personId], fromDay: "2027-01-11" }),
      ),
    ),
  ).toBe("member_already")

  const offers = await offersFor(actor, eventId, NOW)
  expect(offers.map(({ kind, name }) => `${kind} ${name}`).sort()).toEqual([
    "change 欧阳志远",
    "join 李四",
    "leave 孙三",
    "leave 钱二",
  ])
  expect(await offersFor(actor, eventId, new Date("2027-01-13T00:00Z"))).toEqual([])
  const events = new Map((await currentEvents(actor, NOW)).map((event) => [event.id, event]))
  const waits = () => waiting({ actor, now: NOW, locale: "zh-CN", zone: "Asia/Shanghai", personId: null, events })
  expect(await waits()).toMatchObject([{ eventId, sentence: "机构成员有 4 项变动，尚未计入本次名单" }])
  const input = {
    eventId,
    shown: offers.map(({ key }) => key),
    accepted: offers.filter(({ name }) => name !== "孙三").map(({ key }) => key),
  }
  accepted(await settleOffers(actor, input))
  expect(await list()).toEqual(["欧阳志远 主任 5", "孙三 委员 3", "李四 副主任 2"])
  expect(await waits()).toEqual([])
  expect(codeOf(await settleOffers(actor, input))).toBe("offers_changed")
})

it("a list of names alone keeps a member's absences, the body's rules hold there, and a plenary is counted apart", async () => {
  const { actor, bodyId, member, eventId } = await committee()
  accepted(await saveBodyRules(actor, bodyRulesInput.parse({ bodyId, settings: { ruleSets: ["guizhou"] } })))
  const [chair, absent, third] = (await listedPeople(eventId)).map(({ id }) => id)
  const now = new Date("2027-06-01T00:00Z")
  const enter = async (participationIds: unknown[], date: string, category: string, standing: string) =>
    accepted(
      await enterRecords(
        actor,
        enterRecordsInput.parse({ eventId, participationIds, date, meeting: date, category, standing }),
        now,
      ),
    )
  for (const date of ["2027-02-01", "2027-04-01"]) {
    await enter([chair, third], date, "committee", "present")
    await enter([absent], date, "committee", "absent")
  }
  await enter([chair, absent, third], "2027-01-12", "plenary", "absent")

  const next = await makeEvent({ user: actor })
  accepted(await setEventBody(actor, { eventId: next, bodyId }))
  const file = sheetOf("姓名\n欧阳志远\n钱二\n孙三")
  const { digest } = accepted(await previewImport(actor, { eventId: next, file, answers: {} }))
  accepted(await importEventPeople(actor, { eventId: next, file, answers: {}, digest }))
  const desk = await absencesFor(actor, next, now)
  expect(desk?.proposals).toMatchObject([{ person: member("钱二").personId, ruleSet: { id: "guizhou" } }])
  const all = seriesIn(desk?.records ?? [], "2027")
  expect(all.map(({ bodyName, category, records }) => `${bodyName} ${category} ${records.length}`).sort()).toEqual([
    " plenary 3",
    "常委会 committee 6",
  ])
  expect(figuresOf(chosenSeries(all, "", desk)?.records)).toEqual([6, 4, 0, 0, 0, 2, 66.7])
  expect((await bodyAttendance(actor, bodyId, { year: "2027", today: "2027-06-01" }, now))?.records).toHaveLength(6)
  expect(await personAttendance(actor, member("钱二").personId, "2027", now)).toHaveLength(3)
  expect(await personAttendance(actor, member("钱二").personId, "2026", now)).toEqual([])
})

it("merges two records with all that refers to them, and splits them into what they were", async () => {
  const { actor, member, eventId } = await committee()
  const keptId = member("钱二").personId
  const { personId: goneId } = accepted(
    await addPerson(actor, addPersonInput.parse({ namesake: true, name: "钱尔", sex: "FEMALE", phone: "13800000009" })),
  )
  const merge = () => mergePersons(actor, { keptId, goneIds: [goneId] }, NOW)
  accepted(await takePersons(actor, { eventId, personIds: [goneId], category: "OBSERVER" }))
  expect(await merge()).toMatchObject({ refusal: { code: "merge_twice_in_meeting", meetings: ["云溪县人民代表大会"] } })
  const twice = await db().participation.findFirstOrThrow({ where: { eventId, personId: goneId } })
  accepted(await deleteParticipants(actor, { eventId, ids: [twice.id] }))

  const foreign = await makeEvent({ user: await organiser() })
  await db().participation.create({ data: { eventId: foreign, personId: goneId, category: "DEPUTY" } })
  expect(codeOf(await merge())).toBe("merge_not_whole")
  await db().eventMember.create({ data: { eventId: foreign, userId: actor.id } })
  const { id: eventBodyId } = await db().eventBody.findFirstOrThrow({ where: { eventId } })
  await db().takenMember.create({
    data: { eventBodyId, personId: goneId, role: "委员", category: "DEPUTY", delegation: "" },
  })
  const hold = {
    subjectKind: "PERSON",
    cause: "APPOINTMENT",
    causeId: "a",
    title: "调研",
    exclusive: false,
    from: NOW,
    to: new Date("2027-01-06"),
  }
  await db().occupancy.create({ data: { ...hold, subjectId: goneId } })
  const state = async () => ({
    people: await db().person.findMany({
      where: { id: { in: [keptId, goneId] } },
      include: { participations: true, memberships: true, takenBy: true, merges: true },
      orderBy: { id: "asc" },
    }),
    holds: await db().occupancy.findMany({ where: { causeId: "a" } }),
  })
  const before = await state()
  const { mergeId } = accepted(await merge())
  expect(await state()).toMatchObject({
    people: [
      {
        id: keptId,
        name: "钱二",
        unit: "县医院",
        phone: "13800000009",
        sex: "FEMALE",
        participations: { length: 2 },
        memberships: { length: 1 },
        keptFor: actor.id,
      },
    ],
    holds: [{ subjectId: keptId }],
  })
  accepted(await splitPersons(actor, { mergeId }))
  expect(await state()).toEqual(before)
  expect(codeOf(await splitPersons(actor, { mergeId }))).toBe("no_such_merge")
})

it("makes a body of an event's list, and gives a renamed unit's people its new name", async () => {
  const actor = await organiser()
  const eventId = await makeEvent({ user: actor })
  accepted(
    await importRosterFile(
      actor,
      eventId,
      Buffer.from("姓名,代表团,单位\n周五,城关镇代表团,林场\n吴六,城关镇代表团,林场"),
      "名单.csv",
    ),
  )
  const { bodyId } = accepted(
    await bodyFromEvent(actor, {
      eventId,
      category: "DEPUTY",
      name: "代表大会",
      kind: "congress",
      term: "第十九届",
      keeperIds: [],
    }),
  )
  expect(await membersOn(actor, bodyId, "2027-01-12")).toMatchObject([
    { name: "周五", delegation: "城关镇代表团" },
    { name: "吴六" },
  ])
  expect(await db().event.findUnique({ where: { id: eventId } })).toMatchObject({
    bodyId,
    settings: { term: "第十九届" },
  })
  expect(
    await importInto(actor, bodyId, "姓名,代表团,排名,备注\n周五,城关镇代表团,7,素食\n吴六,城关镇代表团,,素食"),
  ).toMatchObject({ create: 0, update: 2, unchanged: 0 })
  accepted(await saveUnit(actor, unitInput.parse({ before: "林场", name: "国有林场", shortName: "林场" })))
  expect(await unitFor(actor, "国有林场")).toMatchObject({ people: 2, shortName: "林场" })
  expect(await unitFor(actor, "林场")).toBeNull()
})

it("keeps a member whom no event lists until long after they have left, and erases one on request", async () => {
  const actor = await organiser()
  const { member } = await bodyWith(actor, "老同志", "姓名\n郑七\n冯八\n褚九")
  accepted(await endMember(actor, { memberId: member("冯八").id, untilDay: "2020-01-01" }))
  await db().person.updateMany({ data: { unlistedAt: new Date("2019-01-01") } })
  await db().officeSettings.create({ data: { id: "office", settings: { eraseMonths: 12, eraseSince: "2020-01-01" } } })
  expect((await dueToErase(NOW)).due).toEqual([member("冯八").personId])
  accepted(await eraseUnlisted(actor, member("褚九")))
  expect(await namesSeenBy(actor)).toEqual(["冯八", "郑七"])
  expect(await db().auditEntry.count({ where: { subjectTitle: "褚九" } })).toBe(0)
})

it("reads a column 职务 of 主任 and 委员 as roles in the body, and keeps people's posts", async () => {
  const actor = await organiser()
  await bodyWith(actor, "代表", "姓名,职务,手机\n钱国晓,党委书记,13800010000\n罗天,主任,13800010001")
  const list = "姓名,职务,手机\n钱国晓,副主任,13800010000\n罗天,委员,13800010001"
  const { bodyId } = await bodyWith(actor, "常委会", list)
  const members = await db().bodyMember.findMany({ where: { bodyId }, include: { person: true } })
  expect(members.map(({ role, person }) => `${role} ${person.post}`).sort()).toEqual(["副主任 党委书记", "委员 主任"])
})
