import { expect, it } from "vitest"
import { previewPeople } from "@/lib/core/directory/queries/import-people"
import { peoplePage } from "@/lib/core/directory/queries/people"
import { sharingPreview } from "@/lib/core/directory/queries/sharing"
import { addPersonInput, directoryView } from "@/lib/core/directory/schema/inputs"
import { updateBody } from "@/lib/core/directory/store/bodies"
import { importPeople } from "@/lib/core/directory/store/import-people"
import { removeMember } from "@/lib/core/directory/store/members"
import { addPerson, deletePerson } from "@/lib/core/directory/store/people"
import { chooseSharing } from "@/lib/core/directory/store/sharing"
import { loadWhomToAsk } from "@/lib/core/events/queries/sharing"
import { restrictEvent } from "@/lib/core/events/store/restrict"
import { THE_PROGRAM, type UserActor } from "@/lib/kernel/actor"
import { db } from "@/lib/platform/db"
import { setUpRoll } from "@/lib/veterans/store/roll"
import { formStart } from "@/lib/workflows/small-meetings/queries/start"
import { holdInput } from "@/lib/workflows/small-meetings/schema"
import { holdMeeting } from "@/lib/workflows/small-meetings/store/hold"
import { addRoom } from "@/lib/workflows/small-meetings/store/office"
import { todayFor } from "@/lib/workflows/today/queries/today"
import { freshDatabase } from "@/tests/support/database"
import { accepted, MONDAY, refusalOf, smallOffice } from "@/tests/support/small-office"
import { makeUser } from "@/tests/support/users"
import { bodyWith, sheetOf } from "./office"

freshDatabase({ forEachTest: true })

const namesFor = async (actor: UserActor) =>
  (await peoplePage(actor, directoryView.parse({}), MONDAY)).rows.map(({ name }) => name).sort()
const meetingsFor = async (actor: UserActor) =>
  (await todayFor(actor, MONDAY)).meetings.map(({ title, runBy }) => [title, runBy])

async function importList(actor: UserActor, text: string) {
  const input = { file: sheetOf(text), answers: {} }
  const { digest, tables } = accepted(await previewPeople(actor, input))
  return { rows: tables[0].rows, done: await importPeople(actor, { ...input, digest }) }
}

/** Two bodies with a meeting each on Monday, a contact and a veteran, all made by one organiser. */
async function keptByOne() {
  const first = await makeUser("周海燕", "ORGANISER")
  const { id: roomId } = accepted(
    await addRoom(first, { venue: "机关", layout: "回形", name: "第一会议室", capacity: 12 }),
  )
  const committee = await bodyWith(first, "常委会", "姓名,常委会职务\n赵一,主任\n")
  const group = await bodyWith(first, "党组", "姓名\n钱二\n")
  const roll = await bodyWith(first, "老同志", "姓名\n孙三\n")
  accepted(await setUpRoll(first, { bodyId: roll.bodyId, keeperIds: [] }))
  accepted(await addPerson(first, addPersonInput.parse({ name: "李四" })))
  const hold = async (title: string, from: string, to: string, bodyId: string) =>
    accepted(await holdMeeting(first, holdInput.parse({ title, day: "2027-03-01", from, to, roomId, bodyId }), MONDAY))
  await hold("常委会第九次会议", "10:00", "11:00", committee.bodyId)
  const closed = await hold("党组会", "14:00", "15:00", group.bodyId)
  return { first, second: await makeUser("陈立", "ORGANISER"), roomId, committee, group, roll, closed }
}

it("shows a colleague nothing until the administrator shares, and then all that was not kept back", async () => {
  const { first, second, roomId, committee, group, closed } = await keptByOne()
  const admin = await makeUser("管理员", "ADMINISTRATOR")
  accepted(await chooseSharing(admin, { on: false, restricted: [] }))
  expect([await namesFor(second), await meetingsFor(second)]).toEqual([[], []])
  expect(refusalOf(await restrictEvent(first, { eventId: closed.eventId, restricted: false }))).toBe(
    "office_does_not_share",
  )
  expect(await sharingPreview(second)).toBeNull()
  const preview = await sharingPreview(admin)
  expect(preview).toMatchObject({
    bodies: [{ name: "常委会" }, { name: "党组" }],
    colleagues: [{ name: "周海燕" }, { people: 0 }],
  })

  expect(refusalOf(await chooseSharing(second, { on: true, restricted: [] }))).toBe("not_allowed")
  accepted(await chooseSharing(admin, { on: true, restricted: [group.bodyId] }))
  expect(await namesFor(second)).toEqual(["周海燕", "李四", "赵一"].sort())
  expect(preview.people).toBe((await namesFor(second)).length + 1)
  expect(await meetingsFor(second)).toEqual([["常委会第九次会议", ["周海燕"]]])
  expect(await loadWhomToAsk(second, { bodyId: committee.bodyId })).toEqual({
    title: "常委会第九次会议",
    names: ["周海燕"],
  })
  expect(await loadWhomToAsk(second, { id: closed.eventId })).toBeNull()
  expect((await todayFor(second, MONDAY)).leaders).toMatchObject([
    { name: "赵一", blocks: [{ title: "常委会第九次会议" }] },
  ])
  expect((await formStart(second, { body: committee.bodyId })).form).toMatchObject({
    title: "常委会第十次会议",
    roomId,
  })
  expect(refusalOf(await restrictEvent(first, { eventId: closed.eventId, restricted: false }))).toBe(
    "body_is_restricted",
  )
  expect(refusalOf(await chooseSharing(admin, { on: false, restricted: [] }))).toBe("office_shares_already")
})

it("saves the correction of a small meeting together with its restriction", async () => {
  const { hold, correct } = await smallOffice("云溪县人大", ["赵一"])
  accepted(await chooseSharing(THE_PROGRAM, { on: true, restricted: [] }))
  const { meetingId, eventId } = await hold()
  for (const restricted of [true, false]) {
    const title = restricted ? "党组会" : "座谈会"
    await correct(meetingId, { title, restricted })
    expect(await db().event.findUnique({ where: { id: eventId } })).toMatchObject({ title, shared: !restricted })
  }
})

it("restricts a body's meetings with it, and never shares the roll of veterans", async () => {
  accepted(await chooseSharing(THE_PROGRAM, { on: true, restricted: [] }))
  const { first, second, group, roll } = await keptByOne()
  expect(await namesFor(second)).toEqual(["周海燕", "李四", "赵一", "钱二"].sort())
  const details = { kind: "list", term: "", keeperIds: [] } as const
  accepted(await updateBody(first, { ...details, bodyId: group.bodyId, name: "党组", restricted: true }))
  expect(await namesFor(second)).not.toContain("钱二")
  expect(await meetingsFor(second)).toHaveLength(1)
  const opened = await updateBody(first, { ...details, bodyId: roll.bodyId, name: "老同志", restricted: false })
  expect(refusalOf(opened)).toBe("roll_is_restricted")
})

it("keeps a phone list without a body, reads it again as changes, and keeps its people when they leave a body", async () => {
  accepted(await chooseSharing(THE_PROGRAM, { on: true, restricted: [] }))
  const [clerk, organiser] = [await makeUser("经办", "CLERK"), await makeUser("组织", "ORGANISER")]
  const head = "姓名,单位,职务,手机\n"
  const { done } = await importList(clerk, `${head}赵一,财政局,局长,13900000001\n钱二,教育局,局长,13900000002\n`)
  expect([done, await db().body.count()]).toMatchObject([{ value: { create: 2 } }, 0])
  const again = await importList(
    organiser,
    `${head}赵一,财政局,,13900000001\n钱二,教育局,书记,13900000002\n孙三,无,,\n`,
  )
  expect(again.rows.map(({ status, changes = [] }) => [status, changes])).toEqual([
    ["unchanged", []],
    ["update", [{ label: { word: "directory.columns.post" }, from: "局长", to: "书记" }]],
    ["create", []],
  ])
  const people = await db().person.findMany({ orderBy: { id: "asc" } })
  expect(people.map(({ post }) => post)).toEqual(["局长", "书记", ""])
  const { member } = await bodyWith(organiser, "常委会", "姓名\n赵一\n")
  accepted(await removeMember(organiser, { memberId: member("赵一").id }))
  accepted(await deletePerson(clerk, people[2].id))
  expect(await namesFor(clerk)).toEqual(["赵一", "钱二"].sort())
})
