// @module-tag long
import { beforeEach, expect, it } from "vitest"
import { seatViews } from "@/app/p/[link]/seat-view"
import { wayWords } from "@/components/session/itinerary/seat-plan"
import { saveHall } from "@/lib/core/venues/store/hall"
import { db } from "@/lib/platform/db"
import { wordsFor } from "@/lib/platform/messages"
import { editLayout, startLayout } from "@/lib/seating/store/layout"
import { applyMoves } from "@/lib/seating/store/move"
import { changesSince } from "@/lib/session/itineraries/queries/changes-since"
import { ownPart } from "@/lib/session/itineraries/queries/own"
import { publishedHall } from "@/lib/session/itineraries/queries/published-hall"
import { freshDatabase } from "@/tests/support/database"
import { accepted, NOW, published } from "./flow"
import { type SmallSession, smallSession } from "./session"

freshDatabase()

const SEATS = { 李龚: "0/0/0", 王伟: "0/0/1", 张三: "0/1/0", 赵四: "0/1/1" }
const numbering = { scheme: "left-to-right" }
const roomWith = (tables) => ({
  name: "大礼堂",
  sections: [
    {
      name: "大厅",
      numbering,
      layout: { kind: "round", columns: 2 },
      rows: tables.map((label) => ({ label, blocks: [6] })),
    },
  ],
})

let session: SmallSession
let plan: { eventId: string; planId: string }
let roomId: string
let tag = 0
const edit = async (change) => accepted(await editLayout(session.organiser, { ...plan, edit: change }))

/** What the person's phone gets. */
async function phoneOf(name) {
  const delegate = { kind: "delegate", eventId: session.eventId, participationId: session.people[name] }
  const part = await ownPart(delegate)
  const { seat } = part.entries.find(({ meetingId }) => meetingId === session.opening)
  const view = (await seatViews(delegate, "link", part)).get(session.opening)
  return {
    changes: (await changesSince(delegate, part, part.version.number - 1)).map(({ code }) => code),
    way: wayWords({ venues: wordsFor("en", "venues") }, seat, view),
    hall: await publishedHall(delegate, part.version.id, session.opening),
  }
}

beforeEach(async () => {
  await db().event.deleteMany()
  session = await smallSession(String(++tag))
  plan = { eventId: session.eventId, planId: session.planId }
  roomId = (await db().meeting.findUniqueOrThrow({ where: { id: session.opening } })).roomId
  await db().seatAssignment.deleteMany()
  accepted(await saveHall(session.organiser, roomId, roomWith(["1", "2"])))
  const moves = Object.entries(SEATS).map(([name, to]) => ({
    participationId: session.people[name],
    from: null,
    to,
    reason: null,
  }))
  accepted(await applyMoves(session.organiser, { ...plan, moves }))
  await published(session)
})

it("moving and naming a table reaches the phone, and tells nobody of a changed seat", async () => {
  await edit({ op: "move", id: "0/1", x: 4, y: 4 })
  await edit({ op: "rename", id: "0/1", name: "Emerald Tech" })
  await published(session)
  for (const name of Object.keys(SEATS)) expect((await phoneOf(name)).changes).toEqual([])
  const { hall, way } = await phoneOf("张三")
  expect(hall.tables[1]).toMatchObject({ x: 4, y: 4 })
  expect(way).toBe("Table 2 (Emerald Tech), on the left on the plan")
})

it("the venue's plan under the drawing is not published", { tags: "ci" }, async () => {
  await db().floorPicture.create({ data: { id: "plan", roomId, bytes: new Uint8Array(1), addedAt: NOW } })
  await edit({ op: "picture", picture: { id: "plan", x: 0, y: 0, width: 9, height: 9 } })
  await published(session)
  const { snapshot } = await db().planVersion.findFirstOrThrow({ where: { number: 2 } })
  expect(Object.keys(snapshot.seating[0].layout.floorPlan).sort()).toEqual(["height", "items", "width"])
})

it("renumbering a table tells its people alone", async () => {
  await edit({ op: "number", id: "0/1", label: "7" })
  await published(session)
  const phones = await Promise.all(Object.keys(SEATS).map(phoneOf))
  expect(phones.map(({ changes }) => changes)).toEqual([[], [], ["seat_changed"], ["seat_changed"]])
  expect(phones[2].way).toMatch(/^Table 7,/)
})

it.each([
  ["its own layout", () => edit({ op: "add", key: "bar", what: "area", name: "Bar" }).then(() => published(session))],
  ["the room's layout", () => undefined],
])("a closed session with %s keeps its chart when the room is redrawn", async (_, prepare) => {
  await prepare()
  const before = await phoneOf("张三")
  await db().meetingState.create({
    data: { eventId: session.eventId, meetingId: session.opening, phase: "closed", since: NOW },
  })
  expect((await startLayout(session.organiser, { ...plan, from: { kind: "room" } })).refusal.code).toBe(
    "meeting_closed",
  )
  accepted(await saveHall(session.organiser, roomId, roomWith(["9"])))
  await db().meeting.update({ where: { id: session.debate }, data: { note: "带文件" } })
  await published(session)
  expect(await phoneOf("张三")).toEqual({ ...before, changes: [] })
})
