// @module-tag long
import { expect, test } from "vitest"
import { loadMeals } from "@/lib/core/guest-list/queries/meals"
import { writtenBy } from "@/lib/core/imports/schema/preview"
import { participantsOf } from "@/lib/core/people/queries/participants"
import { undoableFor } from "@/lib/core/undo-steps/queries/undoable"
import { db } from "@/lib/platform/db"
import { seatingPlanFor } from "@/lib/seating/queries/plan"
import { tableSettings } from "@/lib/seating/schema/table"
import { editLayout } from "@/lib/seating/store/layout"
import { applyMoves } from "@/lib/seating/store/move"
import { seatEverybody } from "@/lib/seating/store/seat-everybody"
import { seatRest } from "@/lib/seating/store/seat-rest"
import { setTables } from "@/lib/seating/store/tables"
import { undoOrRedo } from "@/lib/workflows/undo/store/turn"
import { conference } from "@/tests/store/core/guest-list/conference"
import { accepted } from "@/tests/store/workflows/publishing/flow"
import { freshDatabase } from "@/tests/support/database"
import { makeUser } from "@/tests/support/users"

freshDatabase({ forEachTest: true })

const GIVEN = ["Ann", "Ben", "Cara", "Dan", "Eve", "Finn", "Gail", "Hugh", "Ida", "Jon", "Kate", "Liam"]
const PARTNERS = ["Max Young", "Nora Reed", "Owen Reed", "Pia Young", "Rosa Orr", "Sam Reed", "Tess Orr", "Uma Orr"]
const LIST = [
  "Name,Email,Partner,Table,Diet",
  ...GIVEN.map((name) => `${name} Hill,${name}.hill@example.org,,Top table,`),
  ...GIVEN.slice(0, 3).map((name) => `${name} Moss,${name}.moss@example.org,,Kestrel Law,`),
  ...GIVEN.slice(0, 8).flatMap((name, at) => [
    `${name} Reed,${name}.reed@example.org,${PARTNERS[at]},,`,
    `${PARTNERS[at]},${at % 2 ? `${name}.reed@example.org` : ""},${name} Reed,,`,
  ]),
  "Omar Aziz,omar@example.org,,,Halal",
].join("\n")

async function dinner() {
  const made = await conference()
  const { actor, eventId } = made
  accepted(await made.addPeople(LIST))
  await made.addProgramme()
  const { id: meetingId } = await db().meeting.findFirstOrThrow({ where: { title: "Dinner" } })
  accepted(await seatEverybody(actor, { eventId, meetingId }))
  const read = async () => (await seatingPlanFor(actor, eventId, meetingId)).plan
  const seats = async () => Object.fromEntries((await read()).seats.map((seat) => [seat.participationId, seat.seatId]))
  return { ...made, read, seats, own: { eventId, planId: (await read()).id } }
}

test("a list with partners and tables is seated in one step, on a layout for its guests", async () => {
  const { read, preview, publish } = await dinner()
  const { geometry, findings, seats } = await read()
  const chairs = (tableId) => geometry.seats.filter(({ table }) => table === tableId).length
  expect(geometry.tables.map(({ id, name }) => [name, chairs(id)])).toEqual([
    ["Top table", 12],
    ["Kestrel Law", 10],
    [undefined, 10],
    [undefined, 10],
  ])
  expect([seats.length, findings]).toEqual([32, []])
  expect(await db().participation.count({ where: { guestOfId: { not: null } } })).toBe(8)
  expect(writtenBy(await preview(LIST))).toBe(0)
  await publish()
  expect(JSON.stringify(await db().planVersion.findMany())).not.toMatch(/tableName|guestOfId/)
})

test("seating the rest moves nobody and is undone in one step; seating anew mends a split party", async () => {
  const { actor, eventId, own, idOf, read, seats } = await dinner()
  const [host, guest, other] = await Promise.all(["Ann Reed", "Max Young", "Omar Aziz"].map(idOf))
  const first = await seats()
  const moves = [
    { participationId: guest, from: first[guest], to: "0/1/6", reason: null },
    { participationId: other, from: first[other], to: null, reason: null },
  ]
  accepted(await applyMoves(actor, { ...own, moves }))
  const before = await seats()
  expect(accepted(await seatRest(actor, { ...own, anew: false }))).toMatchObject({ seated: 32, unseated: 0 })
  expect(await seats()).toMatchObject(before)
  expect((await read()).findings).toMatchObject([{ code: "party_split", participationIds: [host, guest] }])
  const { undo } = await undoableFor(actor, { ...own, area: "seating" })
  accepted(await undoOrRedo(actor, { eventId, stepId: undo[0].id, redo: false }))
  expect(await seats()).toEqual(before)
  accepted(await seatRest(actor, { ...own, anew: true }))
  expect((await read()).findings).toEqual([])
})

test("a halal table is filled only by somebody who may see diets", { tags: "ci" }, async () => {
  const { actor, eventId, own, idOf, seats } = await dinner()
  const omar = await idOf("Omar Aziz")
  const tables = tableSettings.parse({ diets: [{ tableId: "0/1", diet: "halal" }] })
  await db().participation.updateMany({ where: { tableName: "Kestrel Law" }, data: { tableName: "" } })
  accepted(await setTables(actor, { ...own, tables }))
  const clerk = await makeUser("clerk", "CLERK")
  await db().eventMember.create({ data: { eventId, userId: clerk.id, areas: ["seating"] } })
  accepted(await seatRest(clerk, { ...own, anew: true }))
  expect((await seats())[omar]).not.toMatch(/^0\/1\//)
  accepted(await seatRest(actor, { ...own, anew: true }))
  expect(Object.entries(await seats()).flatMap(([id, seatId]) => (seatId.startsWith("0/1/") ? id : []))).toEqual([omar])
})

test("after two drop-outs a late couple sits side by side, and nobody else moves", async () => {
  const { actor, own, addPeople, setCell, idOf, read, seats } = await dinner()
  const before = await seats()
  await setCell("Ben Reed", "reply", "DECLINED")
  accepted(await addPeople("Name,Email,Partner\nVera Egan,vera@example.org,Niall Egan\nNiall Egan,,Vera Egan"))
  accepted(await seatRest(actor, { ...own, anew: false }))
  const gone = await Promise.all(["Ben Reed", "Nora Reed"].map(idOf))
  const late = await Promise.all(["Vera Egan", "Niall Egan"].map(idOf))
  const after = await seats()
  expect(
    Object.keys(after)
      .filter((id) => after[id] !== before[id])
      .sort(),
  ).toEqual(late.sort())
  expect(
    Object.keys(before)
      .filter((id) => !after[id])
      .sort(),
  ).toEqual(gone.sort())
  expect((await read()).findings).toEqual([])
})

test("partners with their own addresses sit side by side, a split is reported, and no published plan has the link", async () => {
  const { actor, own, addPeople, setCell, idOf, read, publish } = await dinner()
  accepted(
    await addPeople("Name,Email,Partner\nAl Orr,a@example.org,Bo Orr\nCy Fox,c@example.org,\nBo Orr,b@example.org,"),
  )
  accepted(await seatRest(actor, { ...own, anew: false }))
  expect((await read()).findings).toEqual([])
  accepted(await setCell("Omar Aziz", "partner", "Ann Moss"))
  const [split, ...others] = (await read()).findings.filter(({ code }) => code === "party_split")
  const couple = await Promise.all(["Omar Aziz", "Ann Moss"].map(idOf))
  expect([split.participationIds.toSorted(), others]).toEqual([couple.sort(), []])
  accepted(await seatRest(actor, { ...own, anew: true }))
  expect((await read()).findings).toEqual([])
  await publish()
  expect(JSON.stringify(await db().planVersion.findMany())).not.toMatch(/partnerId/)
})

test("a substitute has the table of the person whom they replace", async () => {
  const { eventId, idOf } = await dinner()
  const id = await idOf("Omar Aziz")
  await db().participation.update({ where: { id }, data: { standsForId: await idOf("Ann Moss") } })
  expect(await participantsOf(eventId, db(), [id])).toMatchObject([{ tableName: "Kestrel Law" }])
})

test("the list follows a table that gets another name or number while its guests sit there", async () => {
  const { actor, eventId, own, read, seats } = await dinner()
  const listed = async () => (await participantsOf(eventId)).find(({ name }) => name === "Ann Moss").tableName
  const { id } = (await read()).geometry.tables.find(({ name }) => name === "Kestrel Law")
  const edit = async (change) => accepted(await editLayout(actor, { ...own, edit: { id, ...change } }))
  const before = await seats()
  await edit({ op: "rename", name: "Kestrel" })
  expect(await listed()).toBe("Kestrel")
  await edit({ op: "rename", name: "" })
  expect(await listed()).toBe("2")
  await edit({ op: "number", label: "3" })
  expect([await listed(), (await read()).findings, await seats()]).toEqual(["3", [], before])
  const { undo } = await undoableFor(actor, { ...own, area: "seating" })
  accepted(await undoOrRedo(actor, { eventId, stepId: undo[0].id, redo: false }))
  expect([await listed(), (await read()).findings]).toEqual(["2", []])
})

test.each(["Main course", "Meal choice", "Menu option"])("a column %j holds dishes, not diets", async (heading) => {
  const { eventId, addPeople } = await conference()
  accepted(await addPeople(`Name,${heading}\nAda Quill,Beef\nBen Rook,Vegetarian\nCara Lind,Beef`))
  expect([...(await loadMeals(db(), eventId, "any")).values()].sort()).toEqual(["Beef", "Beef", "Vegetarian"])
  expect(await db().participation.count({ where: { diet: { not: "" } } })).toBe(0)
})
