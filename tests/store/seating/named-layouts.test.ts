import sharp from "sharp"
import { beforeEach, expect, it } from "vitest"
import { eventFor } from "@/lib/core/events/queries/access"
import { undoableFor } from "@/lib/core/undo-steps/queries/undoable"
import { loadFloorPicture } from "@/lib/core/venues/queries/floor-pictures"
import { listNamedLayouts, loadNamedLayouts } from "@/lib/core/venues/queries/named-layouts"
import { MAX_NAMED_LAYOUTS } from "@/lib/core/venues/schema/named-layout"
import { SPARE_PICTURES } from "@/lib/core/venues/store/floor-pictures"
import { deleteNamedLayout, renameNamedLayout } from "@/lib/core/venues/store/named-layouts"
import { copyRoom, deleteRoom } from "@/lib/core/venues/store/room-life"
import { clock } from "@/lib/platform/clock"
import { db } from "@/lib/platform/db"
import { seatingPlanFor } from "@/lib/seating/queries/plan"
import { MAX_PICTURE_MB } from "@/lib/seating/schema/layout"
import { uploadFloorPicture } from "@/lib/seating/store/floor-picture"
import { editLayout, saveNamedLayout, startLayout } from "@/lib/seating/store/layout"
import { createAndArrangePlan } from "@/lib/seating/store/plan"
import { eventFileOf } from "@/lib/workflows/event-file/store/export"
import { copyEvent, importEvent } from "@/lib/workflows/event-file/store/import"
import { undoOrRedo } from "@/lib/workflows/undo/store/turn"
import { freshDatabase } from "@/tests/support/database"
import { code, type Session, session, user } from "./session"

freshDatabase()

let own: Session
let night: { eventId: string; planId: string }
let roomId: string
const planNow = async () => (await seatingPlanFor(own.organiser, own.eventId, own.second)).plan
const start = (from) => startLayout(own.organiser, { ...night, from })
const edit = (change) => editLayout(own.organiser, { ...night, edit: change })
const save = (name, actor = own.organiser) => saveNamedLayout(actor, { ...night, name })
const listed = async (id = roomId) =>
  (await listNamedLayouts(own.organiser, id)).map(({ name, seats }) => `${name} ${seats}`)
const png = (width, height, background = "#ff0000") =>
  sharp({ create: { width, height, channels: 3, background } })
    .png()
    .toBuffer()
const upload = (bytes, name = "plan.png", actor = own.organiser) =>
  uploadFloorPicture(actor, { ...night, file: new File([bytes], name) })
const pictureNow = async () => (await planNow()).description.floorPlan.picture

beforeEach(async () => {
  await db().event.deleteMany()
  await db().person.deleteMany()
  await db().room.deleteMany()
  await db().venue.deleteMany()
  own = await session()
  night = {
    eventId: own.eventId,
    planId: (await createAndArrangePlan(own.organiser, own.eventId, own.second)).value.planId,
  }
  roomId = (await db().hall.findFirstOrThrow()).roomId
  await start({ kind: "tables", guests: 25, size: 10 })
})

it("a session starts from a saved layout or from rows, and the same name replaces", async () => {
  const { id } = (await save("Banquet")).value
  const saved = (await planNow()).description
  await start({ kind: "rows", seats: 24 })
  const { geometry } = await planNow()
  expect([geometry.tables.length, geometry.seats.filter(({ area }) => area !== "stage").length]).toEqual([0, 24])
  expect(code(await start({ kind: "named", id }))).toBe("ok")
  expect((await planNow()).description).toEqual(saved)
  await edit({ op: "remove", id: "0/0" })
  expect(await listed()).toEqual(["Banquet 30"])
  expect((await save("Banquet")).value).toEqual({ id, replaced: true })
  expect(await listed()).toEqual(["Banquet 20"])
})

it("layouts are limited, renamed and deleted, and only by those who edit venues", async () => {
  const ids = []
  for (let at = 0; at < MAX_NAMED_LAYOUTS; at++) ids.push((await save(`L${at}`)).value.id)
  const [id] = ids
  const clerk = await user(`clerk-${id}`, "CLERK", { eventId: own.eventId })
  const outcomes = [
    await save("One more"),
    await save("L0"),
    await save("L0", clerk),
    await save("L0", await user(`stranger-${id}`, "ORGANISER")),
    await renameNamedLayout(clerk, { id, name: "Gala" }),
    await renameNamedLayout(own.organiser, { id, name: "L1" }),
    await renameNamedLayout(own.organiser, { id, name: "Gala" }),
    await deleteNamedLayout(clerk, { id: ids[1] }),
    await deleteNamedLayout(own.organiser, { id: ids[1] }),
    await start({ kind: "named", id: ids[1] }),
  ]
  expect(outcomes.map(code).join(" ")).toBe(
    "too_many_layouts ok not_allowed no_such_event not_allowed layout_name_taken ok not_allowed ok no_such_layout",
  )
  expect((await listed()).slice(0, 2)).toEqual(["Gala 30", "L2 30"])
})

it("a copy of a room has its own layouts and pictures, which no session in the original can use", async () => {
  await upload(await png(40, 20))
  await save("Banquet")
  const picture = await pictureNow()
  const copy = (await copyRoom(own.organiser, { roomId, name: "Annex" })).value.id
  const [layout] = await loadNamedLayouts(own.organiser, copy)
  expect(layout.description.floorPlan.picture).toEqual(picture)
  expect(code(await start({ kind: "named", id: layout.id }))).toBe("no_such_layout")
  await db().floorPicture.deleteMany({ where: { roomId } })
  expect(await loadFloorPicture(own.organiser, picture.id)).not.toBeNull()
  expect(code(await edit({ op: "picture", picture }))).toBe("no_such_object")
  expect(code(await deleteRoom(own.organiser, { roomId: copy }))).toBe("ok")
  expect([await listed(copy), await db().floorPicture.count()]).toEqual([[], 0])
})

it("a picture is shrunk, fitted into the room, kept under new tables, and undone in one step", async () => {
  expect(code(await upload(await png(4800, 1200)))).toBe("ok")
  const { picture, width, height } = (await planNow()).description.floorPlan
  expect(picture).toMatchObject({ x: 0, y: (height - width / 4) / 2, width, height: width / 4 })
  const stored = await sharp(await loadFloorPicture(own.organiser, picture.id)).metadata()
  expect(stored).toMatchObject({ format: "webp", width: 2400, height: 600 })
  const steps = await undoableFor(own.organiser, { ...night, area: "seating" })
  await undoOrRedo(own.organiser, { eventId: own.eventId, stepId: steps.undo[0].id, redo: false })
  expect(await pictureNow()).toBeUndefined()
  await edit({ op: "picture", picture })
  await start({ kind: "tables", guests: 90, size: 10 })
  expect((await pictureNow()).id).toBe(picture.id)
})

it("the first page of a PDF becomes the picture, in its own colours", async () => {
  const pdf = `%PDF-1.4
1 0 obj<</Type/Catalog/Pages 2 0 R>>endobj 2 0 obj<</Type/Pages/Kids[3 0 R]/Count 1>>endobj
3 0 obj<</Type/Page/Parent 2 0 R/MediaBox[0 0 200 100]/Contents 4 0 R>>endobj
4 0 obj<</Length 25>>stream\n1 0 0 rg 0 0 200 100 re f\nendstream endobj
trailer<</Root 1 0 R>>`
  expect(code(await upload(pdf, "plan.pdf"))).toBe("ok")
  const { channels } = await sharp(await loadFloorPicture(own.organiser, (await pictureNow()).id)).stats()
  expect(channels.map(({ mean }) => Math.round(mean / 255))).toEqual([1, 0, 0])
})

it("stores nothing that is no picture, is damaged or too large, or comes from a stranger", async () => {
  const good = await png(300, 300)
  const outcomes = [
    await upload("<svg/>", "plan.svg"),
    await upload(good.subarray(0, 60)),
    await upload("%PDF-1.4 broken", "plan.pdf"),
    await upload(new Uint8Array(MAX_PICTURE_MB * 2 ** 20 + 1)),
    await upload(good, "plan.png", await user(`stranger-${night.planId}`, "ORGANISER")),
  ]
  expect(outcomes.map(code).join(" ")).toBe(
    "upload_wrong_kind picture_unreadable picture_unreadable upload_too_big no_such_event",
  )
  expect(await db().floorPicture.count()).toBe(0)
})

it("unused pictures do not pile up, and that of a saved layout stays", async () => {
  await upload(await png(10, 10))
  await save("Banquet")
  const { id } = await pictureNow()
  for (let at = 1; at <= SPARE_PICTURES + 3; at++) await upload(await png(10 + at, 10))
  expect(await db().floorPicture.count()).toBe(SPARE_PICTURES + 2)
  expect(await loadFloorPicture(own.organiser, id)).not.toBeNull()
})

it("next year's copy keeps the layout with its picture, and a file brings layouts without pictures", async () => {
  await upload(await png(40, 20))
  await save("Banquet")
  const { description } = await planNow()
  const { picture: _, ...bare } = description.floorPlan
  const layoutIn = async ({ value }) =>
    (await db().seatingPlan.findFirstOrThrow({ where: { eventId: value.eventId } })).layout
  const copied = await copyEvent(
    own.organiser,
    { eventId: own.eventId, startsOn: "2028-01-11", title: "" },
    clock.now(),
  )
  expect(await layoutIn(copied)).toEqual(description)
  expect(await listed()).toEqual(["Banquet 30"])

  const file = await eventFileOf((await eventFor(own.organiser, own.eventId)).event, true, clock.now())
  await db().venue.updateMany({ data: { name: "Elsewhere" } })
  const imported = await importEvent(own.organiser, file, { title: "" }, clock.now())
  expect(await layoutIn(imported)).toEqual({ ...description, floorPlan: bare })
  const brought = await db().namedLayout.findMany({ where: { roomId: { not: roomId } } })
  expect(brought.map((row) => row.description)).toEqual([{ ...description, floorPlan: bare }])
})

it("the export without personal data has the layouts without the names of people", async () => {
  const { name } = await db().person.findFirstOrThrow()
  await edit({ op: "rename", id: "0/0", name: `${name}一桌` })
  await save("Banquet")
  const { tables } = await eventFileOf((await eventFor(own.organiser, own.eventId)).event, false, clock.now())
  for (const layout of [tables.SeatingPlan[0].layout, tables.NamedLayout[0].description])
    expect(layout.sections[0].rows[0].table.name).toMatch(/^P\d{4}一桌$/)
})
