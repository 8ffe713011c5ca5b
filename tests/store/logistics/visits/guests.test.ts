import { beforeAll, expect, test } from "vitest"
import { must } from "@/lib/cli/demo/must"
import type { UserActor } from "@/lib/kernel/actor"
import { visitFor } from "@/lib/logistics/visits/queries/visit"
import { addPeopleInput, createVisitInput, editGuestInput, visitRoomInput } from "@/lib/logistics/visits/schema/inputs"
import { saveVisitRoom } from "@/lib/logistics/visits/store/logistics"
import { printVisit } from "@/lib/logistics/visits/store/papers"
import { addVisitPeople, editGuest, replaceGuest } from "@/lib/logistics/visits/store/people"
import { createVisit } from "@/lib/logistics/visits/store/visit"
import { db } from "@/lib/platform/db"
import { codeOf } from "@/tests/store/workflows/publishing/flow"
import { freshDatabase } from "@/tests/support/database"
import { textInFile } from "@/tests/support/readers/file-text"
import { makeUser } from "@/tests/support/users"

freshDatabase()

const NOW = new Date("2027-03-02T10:00+08:00")
const NIGHT = { arrivesOn: "2027-03-09", leavesOn: "2027-03-10" }
let clerk: UserActor
beforeAll(async () => {
  clerk = await makeUser("苏波", "CLERK")
})

/** Two men who share a room. `typed` is what a form about the first of them sends. */
async function visitOf(unit: string) {
  const fields = { kind: "reception", unit, purpose: "考察", startsOn: NIGHT.arrivesOn, endsOn: NIGHT.leavesOn }
  const { eventId } = must("visit", await createVisit(clerk, createVisitInput.parse(fields), NOW))
  const names = "顾明远 男 副主任\n邵立新 男 科长"
  must("guests", await addVisitPeople(clerk, addPeopleInput.parse({ eventId, side: "guest", names }), NOW))
  const read = async () => must("visit", (await visitFor(clerk, eventId, NOW)) ?? undefined).visit
  const { visitors } = await read()
  for (const { id: participationId } of visitors) {
    const room = { eventId, participationId, hotel: `${unit}宾馆`, room: "201", beds: 2, price: "200", ...NIGHT }
    must("room", await saveVisitRoom(clerk, visitRoomInput.parse(room), NOW))
  }
  const typed = (name: string, sex: string) =>
    editGuestInput.parse({ eventId, participationId: visitors[0]?.id, name, sex, unit: "", post: "副主任" })
  const guests = async () => {
    const { visitors: listed, stays } = await read()
    return listed.map(
      ({ id, name }) => `${name} ${stays.find((stay) => stay.participationId === id)?.room.number ?? "–"}`,
    )
  }
  return { typed, guests, personId: visitors[0]?.personId }
}

test("editing corrects a guest's details, and does not make them somebody else", async () => {
  const { typed, guests } = await visitOf("临江市")
  expect(codeOf(await editGuest(clerk, typed("叶文清", "MALE"), NOW))).toBe("visit_other_guest")
  expect(codeOf(await editGuest(clerk, typed("顾明远", "FEMALE"), NOW))).toBe("visit_guest_lodged")
  must("correction", await editGuest(clerk, typed("顾鸣远", "MALE"), NOW))
  expect(await guests()).toEqual(["顾鸣远 201", "邵立新 201"])
})

test.each([
  ["MALE", "201"],
  ["FEMALE", "–"],
  ["", "–"],
])("a guest of the sex “%s” takes a man's place on the list, with the bed %s", async (sex, room) => {
  const { typed, guests, personId } = await visitOf(`青山县${sex}`)
  must("replacing", await replaceGuest(clerk, typed("叶文清", sex), NOW))
  expect(await guests()).toEqual([`叶文清 ${room}`, "邵立新 201"])
  expect(await db().person.count({ where: { id: personId } })).toBe(0)
  expect(codeOf(await replaceGuest(clerk, typed("卢晓芸", sex), NOW))).toBe("no_such_person")
})

test("the guests' copy gives the telephone that was entered for whom they ring, or says that it lacks one", async () => {
  const fields = {
    kind: "reception",
    unit: "南川县",
    purpose: "考察",
    startsOn: NIGHT.arrivesOn,
    endsOn: NIGHT.leavesOn,
  }
  const { eventId } = must("visit", await createVisit(clerk, createVisitInput.parse(fields), NOW))
  const copy = async () => {
    const printed = await printVisit(clerk, { eventId, paper: "guests", format: "pdf" }, { now: NOW, locale: "zh-CN" })
    return (await textInFile(Buffer.from(must("paper", printed).bytes))).replace(/\s/g, "")
  }
  expect(await copy()).toContain("联系人苏波尚无电话")
  await db().person.create({ data: { name: "苏波", phone: "13900002201", users: { connect: { id: clerk.id } } } })
  expect(await copy()).not.toContain("13900002201")
  await db().visit.updateMany({ where: { eventId }, data: { handlerName: "苏波 13900002202" } })
  expect(await copy()).toContain("联系人苏波13900002202")
})
