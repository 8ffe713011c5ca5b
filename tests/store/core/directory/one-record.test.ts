// @module-tag long
import { beforeEach, describe, expect, it } from "vitest"
import { importRosterFile } from "@/lib/cli/demo/import-files"
import { colleaguesInput } from "@/lib/core/accounts/schema"
import { inviteColleagues } from "@/lib/core/accounts/store/accounts"
import { membersOn } from "@/lib/core/directory/queries/bodies"
import { membersPage } from "@/lib/core/directory/queries/body-pages"
import { probableDoubles } from "@/lib/core/directory/queries/doubles"
import { directorySheet } from "@/lib/core/directory/queries/export"
import { previewMembers } from "@/lib/core/directory/queries/import-members"
import { findPersons } from "@/lib/core/directory/queries/people"
import { personPage } from "@/lib/core/directory/queries/person"
import { findUnits, unitFor, unitsPage } from "@/lib/core/directory/queries/units"
import { addPersonInput, directoryView, unitInput } from "@/lib/core/directory/schema/inputs"
import { tellPersonsApart, tellUnitsApart } from "@/lib/core/directory/store/doubles"
import { importMembers } from "@/lib/core/directory/store/import-members"
import { mergePersons, splitPersons } from "@/lib/core/directory/store/merge"
import { addPerson } from "@/lib/core/directory/store/people"
import { issueStandingLink } from "@/lib/core/directory/store/standing-links"
import { saveAccount } from "@/lib/core/directory/store/tie-account"
import { addUnitName } from "@/lib/core/directory/store/unit-names"
import { mergeUnits, saveUnit } from "@/lib/core/directory/store/units"
import type { UserActor } from "@/lib/kernel/actor"
import { db } from "@/lib/platform/db"
import { passwordMatches } from "@/lib/platform/password-hash"
import { eraseUnlisted } from "@/lib/workflows/privacy/store/erase"
import { previewMeeting } from "@/lib/workflows/small-meetings/queries/preview"
import { holdInput, previewInput } from "@/lib/workflows/small-meetings/schema"
import { holdMeeting } from "@/lib/workflows/small-meetings/store/hold"
import { addRoom } from "@/lib/workflows/small-meetings/store/office"
import { addStaff } from "@/lib/workflows/start/store/people"
import { accepted, codeOf, NOW } from "@/tests/store/workflows/publishing/flow"
import { emptyTables, freshDatabase } from "@/tests/support/database"
import { makeUser } from "../people/office"
import { bodyWith, importInto, sheetOf } from "./office"

freshDatabase()

let organiser: UserActor
let clerk: UserActor
beforeEach(async () => {
  await emptyTables("User", "Person", "Unit", "Body", "Event", "Venue", "Occupancy")
  organiser = await makeUser("organiser", "ORGANISER")
  clerk = await makeUser("clerk", "CLERK")
})

const FINANCE = "清溪县财政局"
const view = (given: object = {}) => directoryView.parse(given)
const save = (actor: UserActor, given: object) => saveUnit(actor, unitInput.parse(given))
const add = (given: object) => addPerson(organiser, addPersonInput.parse({ sex: "", ...given }))

describe("units", () => {
  it("are found by pinyin without their place, and offered for a wrong character", async () => {
    await bodyWith(organiser, "常委会", `姓名,单位\n王伟,${FINANCE}\n李娜,清溪县水利局`)
    for (const q of ["caizheng", "czj", "qxxczj", "财政"]) {
      expect((await unitsPage(organiser, view({ q })))?.rows, q).toMatchObject([{ name: FINANCE }])
      expect(await findUnits(organiser, q, 5), q).toMatchObject([{ name: FINANCE, near: undefined }])
    }
    for (const q of ["清溪县财正局", "财正局"])
      expect(await findUnits(organiser, q, 5), q).toMatchObject([{ name: FINANCE, near: true }])
    expect(await findUnits(clerk, "czj", 5)).toEqual([])
  })

  it("are neither taken over by adding nor merged by renaming, also when they are hidden", { tags: "ci" }, async () => {
    await bodyWith(organiser, "常委会", `姓名,单位\n王伟,${FINANCE}`)
    accepted(await save(organiser, { name: "县档案馆", otherNames: ["档案馆"] }))
    accepted(await save(clerk, { name: "临时单位" }))
    for (const before of ["", "临时单位"]) {
      for (const name of [FINANCE, "县档案馆"]) expect(codeOf(await save(clerk, { before, name }))).toBe("unit_known")
      expect(codeOf(await save(clerk, { before, name: "档案馆" }))).toBe("unit_name_taken")
    }
    expect(codeOf(await addUnitName(clerk, { name: "临时单位", otherName: FINANCE }))).toBe("unit_known")
    expect(codeOf(await save(clerk, { before: "临时单位", name: "临时单位", shortName: FINANCE }))).toBe("unit_known")
    expect(await unitFor(organiser, "县档案馆")).toMatchObject({ otherNames: ["档案馆"] })
    expect(await unitFor(clerk, "县档案馆")).toBeNull()
  })

  it("are merged by an organiser, with people, names and liaison, and the link of the one that goes is revoked", {
    tags: "ci",
  }, async () => {
    const list = `姓名,单位\n王伟,${FINANCE}\n李娜,县财政局`
    const { member } = await bodyWith(organiser, "常委会", list, { keeperIds: [clerk.id] })
    const liaisonIds = [member("李娜").personId]
    accepted(await save(organiser, { before: "县财政局", name: "县财政局", otherNames: ["财政局"], liaisonIds }))
    for (const unit of [FINANCE, "县财政局"]) accepted(await issueStandingLink(organiser, { unit }, NOW))
    const own = await db().standingLink.findFirstOrThrow({ where: { unit: { name: FINANCE } } })
    const pair = { kept: FINANCE, gone: "县财政局" }
    expect(codeOf(await mergeUnits(clerk, pair, NOW))).toBe("not_allowed")
    accepted(await mergeUnits(organiser, pair, NOW))
    const merged = await unitFor(organiser, FINANCE)
    expect(merged).toMatchObject({ people: 2, liaison: { name: "李娜" } })
    expect(merged?.otherNames.sort()).toEqual(["县财政局", "财政局"])
    expect(await unitFor(organiser, "县财政局")).toBeNull()
    expect(await db().standingLink.findMany({ where: { revokedAt: null } })).toEqual([own])
  })

  it("are meant by their other names and short names in forms and imports", async () => {
    const { bodyId } = await bodyWith(organiser, "常委会", `姓名,单位\n王伟,${FINANCE}`)
    accepted(await save(organiser, { before: FINANCE, name: FINANCE, shortName: "县财政" }))
    accepted(await addUnitName(organiser, { name: FINANCE, otherName: "财政局" }))
    accepted(await add({ name: "赵敏", unit: "县财政" }))
    expect(await importInto(organiser, bodyId, "姓名,单位\n王伟,财政局\n李娜,财政局")).toMatchObject({
      create: 1,
      unchanged: 1,
    })
    expect((await unitsPage(organiser, view()))?.rows).toMatchObject([{ name: FINANCE, people: 3 }])
  })
})

it("sorts a body's members, and exports every row that passes the filter", async () => {
  const lines = Array.from(
    { length: 60 },
    (_, at) => `赵${String.fromCodePoint(0x4e30 + at)},${at < 55 ? "财政局" : "水利局"},${at + 1}`,
  )
  const { bodyId } = await bodyWith(organiser, "常委会", ["姓名,单位,排名", ...lines].join("\n"))
  expect((await membersPage(organiser, bodyId, view({ sort: "-rank" }), NOW))?.rows[0]?.rank).toBe(60)
  const rowsOf = async (list: "people" | "units" | "members", actor = organiser) =>
    (await directorySheet(actor, list, view({ q: "财政", body: bodyId, sort: "-rank" }), NOW, "zh-CN"))?.rows.length
  expect([await rowsOf("people"), await rowsOf("members"), await rowsOf("units")]).toEqual([55, 55, 1])
  expect(await rowsOf("members", clerk)).toBeUndefined()
})

const personNamed = (name: string) => db().person.findFirstOrThrow({ where: { name } })
const questionsOf = async (given: object) =>
  accepted(
    await previewMeeting(organiser, previewInput.parse({ day: "", from: "", to: "", endDay: "", ...given }), NOW),
  ).questions

async function hold(given: object, day = "2027-03-09") {
  const room = { venue: "机关", layout: "回形", name: `会议室${day}`, capacity: 24 } as const
  const roomId = (await db().room.findFirst())?.id ?? accepted(await addRoom(organiser, room)).id
  const form = { title: "座谈会", day, from: "10:00", to: "11:00", roomId, showsQuestions: true, ...given }
  return holdMeeting(organiser, holdInput.parse(form), NOW)
}

describe("accounts", () => {
  it("are made for several colleagues at once, or for none", { tags: "ci" }, async () => {
    const admin = await makeUser("admin", "ADMINISTRATOR")
    await bodyWith(organiser, "机关", "姓名,手机\n王伟,13800000001\n王薇,13800000002\n李娜,13800000003")
    const ids = await Promise.all(["王伟", "王薇", "李娜"].map(async (name) => (await personNamed(name)).id))
    const invite = (actor: UserActor, personIds: string[]) =>
      inviteColleagues(actor, colleaguesInput.parse({ personIds }))
    expect(codeOf(await invite(organiser, ids))).toBe("not_allowed")
    const made = accepted(await invite(admin, ids.slice(0, 2)))
    expect(made.map(({ loginName }) => loginName)).toEqual(["wangwei", "wangwei2"])
    const user = await db().user.findUniqueOrThrow({ where: { loginName: "wangwei2" } })
    expect(user).toMatchObject({ displayName: "王薇", personId: ids[1], mustChangePassword: true })
    expect(await passwordMatches(made[1].password, user.passwordHash)).toBe(true)
    expect(codeOf(await invite(admin, ids.toReversed()))).toBe("person_has_account")
    expect(await db().user.count({ where: { personId: ids[2] } })).toBe(0)
  })

  it("get no second record at their first meeting without a question", async () => {
    await db().user.update({ where: { id: organiser.id }, data: { displayName: "丁小满" } })
    const { member } = await bodyWith(organiser, "机关", "姓名,单位\n丁小满,办公室\n王伟,办公室")
    expect(codeOf(await hold({ names: "王伟" }))).toBe("names_unsettled")
    accepted(await hold({ names: "王伟", showsQuestions: false }, "2027-03-08"))
    const [question] = await questionsOf({ names: "王伟" })
    expect(question).toMatchObject({ reason: "account", candidates: [{ name: "丁小满" }] })
    const { personId } = member("丁小满")
    accepted(await hold({ names: "王伟", answers: { [question.key]: personId } }))
    expect(await db().person.count({ where: { name: "丁小满" } })).toBe(1)
    expect(await db().user.findUnique({ where: { id: organiser.id } })).toMatchObject({ personId })
  })

  it("bring the work of their empty record along when they are tied to its namesake, and to nobody else", async () => {
    const admin = await makeUser("admin", "ADMINISTRATOR")
    await db().user.update({ where: { id: organiser.id }, data: { displayName: "丁小满" } })
    const { member } = await bodyWith(organiser, "常委会", "姓名,单位\n王伟,办公室")
    accepted(await hold({ names: "王伟" }))
    const empty = await personNamed("丁小满")
    const { personId } = accepted(await add({ name: "丁小满", unit: "办公室", namesake: true }))
    const tie = async (id: string | null) =>
      accepted(
        await saveAccount(admin, { userId: organiser.id, displayName: "丁小满", role: "ORGANISER", personId: id }, NOW),
      )
    for (const id of [member("王伟").personId, null, empty.id]) await tie(id)
    expect(await db().personMerge.count()).toBe(0)
    await tie(personId)
    expect(await db().person.findMany({ where: { name: "丁小满" } })).toMatchObject([{ id: personId }])
    expect(await db().task.count({ where: { owner: { personId } } })).toBe(3)
  })
})

describe("a near name", () => {
  const KNOWN = "姓名,单位,职务,手机\n欧阳明华,县人大,党组副书记、副主任,13800000001\n王建国,财政局,,13800000002"

  it("stops a new person until the user says that it is another, unless something contradicts or a program asks", async () => {
    await bodyWith(organiser, "常委会", KNOWN)
    expect(await add({ name: "欧阳明花" })).toMatchObject({ refusal: { code: "name_near" } })
    accepted(await add({ name: "欧阳明花", phone: "13900000009" }))
    accepted(await add({ name: "王建军", unit: "水利局" }))
    accepted(await add({ name: "王立国", namesake: true }))
    accepted(await add({ name: "李建国", unattended: true }))
  })

  it("is offered for a pasted name, unless that person comes anyway", async () => {
    const { bodyId, member } = await bodyWith(organiser, "常委会", KNOWN)
    const [question] = await questionsOf({ names: "欧阳明花" })
    expect(question).toMatchObject({ reason: "near", candidates: [{ name: "欧阳明华" }] })
    for (const given of [
      { names: "欧阳明花", bodyId },
      { names: "欧阳明花\n欧阳明华" },
      { names: "欧阳明花 13900000009" },
    ])
      expect(await questionsOf(given)).toMatchObject([{ reason: "unknown", candidates: [] }])
    accepted(await hold({ names: "欧阳明花", answers: { [question.key]: member("欧阳明华").personId } }))
    expect(await db().person.count({ where: { name: "欧阳明花" } })).toBe(0)
  })

  it("is offered in a preview, and choosing it does not rename the person", async () => {
    const { member } = await bodyWith(organiser, "常委会", KNOWN)
    const { bodyId } = await bodyWith(organiser, "主任会议", "姓名\n赵敏")
    const input = { bodyId, fromDay: "", file: sheetOf("姓名\n欧阳明花\n王建军"), answers: {} }
    const { tables, questions } = accepted(await previewMembers(organiser, input, NOW))
    expect(tables[0].rows).toMatchObject([
      { status: "waiting" },
      { status: "create", problems: [{ code: "near_name" }] },
    ])
    const { key } = questions.find(({ code }) => code === "near_name")
    const answered = { ...input, answers: { [key]: member("欧阳明华").personId } }
    const { digest } = accepted(await previewMembers(organiser, answered, NOW))
    accepted(await importMembers(organiser, { ...answered, digest }, NOW))
    expect((await membersOn(organiser, bodyId, "2027-01-05")).map(({ name }) => name)).toEqual([
      "赵敏",
      "欧阳明华",
      "王建军",
    ])
    expect(await db().person.count()).toBe(4)
  })

  it("and a role that is pasted behind a name leave the person's post alone", async () => {
    await bodyWith(organiser, "常委会", KNOWN)
    const { bodyId } = await bodyWith(organiser, "主任会议", "姓名\n赵敏")
    const paste = async (text: string) => {
      const input = { bodyId, fromDay: "", file: { name: "粘贴.txt", bytes: Buffer.from(text) }, answers: {} }
      const { digest } = accepted(await previewMembers(organiser, input, NOW))
      accepted(await importMembers(organiser, { ...input, digest }, NOW))
      return (await membersOn(organiser, bodyId, "2027-01-05")).slice(1).map(({ role, post }) => [role, post])
    }
    expect(await paste("欧阳明华 副主任\n王建国 秘书长\n孙丽 局长")).toEqual([
      ["副主任", "党组副书记、副主任"],
      ["秘书长", "秘书长"],
      ["", "局长"],
    ])
    expect((await paste("欧阳明华 主任 13800000001"))[0]).toEqual(["主任", "党组副书记、副主任"])
    const { meetingId } = accepted(await hold({ names: "赵敏" }))
    const { eventId } = await db().meeting.findUniqueOrThrow({ where: { id: meetingId } })
    accepted(await importRosterFile(organiser, eventId, Buffer.from("姓名,职务\n欧阳明华,副主任"), "名单.csv"))
    accepted(await addStaff(organiser, { eventId, name: "王建国", phone: "13800000002" }))
    expect(await personNamed("欧阳明华")).toMatchObject({ post: "党组副书记、副主任" })
    expect(await personNamed("王建国")).toMatchObject({ unit: "财政局", post: "秘书长" })
  })
})

describe("probable doubles", () => {
  const enter = async (name: string, unit: string, phone = "", sex = "") =>
    accepted(await add({ name, unit, phone, sex, namesake: true })).personId

  it("are listed with their reason until they are told apart", async () => {
    const pair = { firstId: await enter("王伟", FINANCE), secondId: await enter("王伟", "县财政局") }
    await enter("李秀兰", "县民政局", "13800000001")
    await enter("李秀蓝", "县民正局", "13800000001")
    await enter("张建国", "县水利局")
    await enter("张建军", "县水利局")
    await enter("张建民", "县教育局", "13800000002")
    await enter("赵敏", "", "13800000002", "FEMALE")
    await enter("赵敏", "", "", "MALE")
    const listed = async () => {
      const doubles = await probableDoubles(organiser)
      return [
        ...(doubles?.people ?? []).map(({ first, second, reason }) => `${first.name} ${second.name} ${reason}`),
        ...(doubles?.units ?? [])
          .map((units) =>
            units
              .map(({ name }) => name)
              .sort()
              .join(" "),
          )
          .sort(),
      ]
    }
    const others = [
      "李秀兰 李秀蓝 nearNameAndPhone",
      "张建国 张建军 nearNameAndUnit",
      "张建民 赵敏 phone",
      "县民政局 县民正局",
    ]
    expect(await listed()).toEqual([...others.toSpliced(1, 0, "王伟 王伟 name"), `县财政局 ${FINANCE}`])
    expect(await probableDoubles(clerk)).toEqual({ people: [], units: [], more: 0 })
    accepted(await tellPersonsApart(organiser, pair))
    accepted(await tellUnitsApart(organiser, { first: "县财政局", second: FINANCE }))
    expect(await listed()).toEqual(others)
  })

  it("keep both phones when merged: the second is shown, found, matched, given back and erased", {
    tags: "ci",
  }, async () => {
    const SECOND = "13900000002"
    const [keptId, goneId] = [await enter("王伟", FINANCE, "13800000001"), await enter("王伟", "", SECOND)]
    const merge = async () => accepted(await mergePersons(organiser, { keptId, goneIds: [goneId] }, NOW))
    const finds = async () => (await findPersons(organiser, SECOND, 5)).map(({ personId }) => personId)
    const { mergeId } = await merge()
    expect(await personPage(organiser, keptId, 1)).toMatchObject({ otherPhones: [SECOND] })
    expect(await finds()).toEqual([keptId])
    accepted(await splitPersons(organiser, { mergeId }))
    expect(await finds()).toEqual([goneId])
    await merge()
    expect(codeOf(await add({ name: "王伟", phone: SECOND, namesake: true }))).toBe("person_known")
    await bodyWith(organiser, "常委会", `姓名,手机\n王伟,${SECOND}`)
    expect(await db().person.findMany({ where: { name: "王伟" } })).toMatchObject([{ phone: "13800000001" }])
    accepted(await eraseUnlisted(organiser, { personId: keptId }))
    expect(await db().otherPhone.count()).toBe(0)
  })
})
