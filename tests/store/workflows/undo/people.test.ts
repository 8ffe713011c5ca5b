import { readFileSync } from "node:fs"
import { beforeEach, expect, it } from "vitest"
import { groupedPeople } from "@/lib/core/people/queries/participants"
import { type ParticipantPatch, participantInput } from "@/lib/core/people/schema"
import { FIELD_NAMES, fieldOf } from "@/lib/core/people/schema/fields"
import { bulkUpdate, createParticipant, updateParticipant } from "@/lib/core/people/store/edit"
import { deleteParticipants } from "@/lib/core/people/store/remove"
import { undoableFor } from "@/lib/core/undo-steps/queries/undoable"
import type { UserActor } from "@/lib/kernel/actor"
import { db } from "@/lib/platform/db"
import { erasePerson } from "@/lib/workflows/privacy/store/erase"
import { undoOrRedo } from "@/lib/workflows/undo/store/turn"
import { deputy, event, organiser } from "@/tests/store/core/meetings/stage"
import { code } from "@/tests/store/seating/session"
import { asOwner, freshDatabase } from "@/tests/support/database"

freshDatabase()

const BLANK = Object.fromEntries(
  FIELD_NAMES.filter((name) => name !== "groupName").map((name) => [name, fieldOf(name).blank]),
)
BLANK.groupId = ""

let eventId = ""
let actor: UserActor
let colleague: UserActor
let ids: string[] = []
beforeEach(async () => {
  ;({ eventId, actor } = await event())
  colleague = await organiser(eventId)
  ids = []
  for (let count = 0; count < 4; count++) ids.push((await deputy(eventId)).id)
})

const offered = async (who = actor) => {
  const found = await undoableFor(who, { eventId, area: "people" })
  if (!found) throw new Error("not seen")
  return found
}
async function press(who = actor, redo = false) {
  const { undo, redo: again } = await offered(who)
  return undoOrRedo(who, { eventId, stepId: (redo ? again : undo)[0]?.id ?? "0", redo })
}
const edit = (who: UserActor, id: string | undefined, patch: ParticipantPatch) =>
  updateParticipant(who, { eventId, id: id ?? "", patch })
const people = () => groupedPeople(eventId)

it("a name, a group and a change of many are taken back to what each had, and made again", async () => {
  const [first = "", second = ""] = ids
  const { id: groupId } = await db().group.create({
    data: { eventId, kind: "DELEGATION", name: "城关镇代表团", shortName: "城关", position: 1 },
  })
  await edit(colleague, second, { duty: "团长" })
  const states = [await people()]
  const changes = [
    () => edit(actor, first, { name: "新名字", phone: "13800001234" }),
    () => edit(actor, first, { groupId }),
    () => bulkUpdate(actor, { eventId, ids, patch: { duty: "副团长", groupId } }),
  ]
  for (const change of changes) {
    expect(code(await change())).toBe("ok")
    states.push(await people())
  }
  const { undo } = await offered()
  expect(undo.map((step) => [step.code, step.count, step.fields, step.who.length])).toEqual([
    ["people_changed", 4, expect.arrayContaining(["duty", "groupName"]), 3],
    ["person_changed", 1, ["groupName"], 1],
    ["person_changed", 1, ["name", "phone"], 1],
  ])
  for (const state of [...states].reverse().slice(1)) {
    expect(code(await press())).toBe("ok")
    expect(await people()).toEqual(state)
  }
  for (const state of states.slice(1)) {
    expect(code(await press(actor, true))).toBe("ok")
    expect(await people()).toEqual(state)
  }
  expect(await db().auditEntry.count({ where: { eventId, action: "people.undo" } })).toBe(6)
})

it("who was added or removed goes and comes back with everything entered about them, unless something depends on them", async () => {
  const [first = ""] = ids
  await edit(actor, first, { post: "主任", phone: "13800001111" })
  const states = [await people()]
  const form = participantInput.parse({
    ...BLANK,
    name: "新来的",
    category: "DEPUTY",
    phone: "13800002222",
    unit: "县医院",
  })
  const made = await createParticipant(actor, { eventId, ...form })
  states.push(await people())
  expect(code(await deleteParticipants(actor, { eventId, ids: ids.slice(0, 2) }))).toBe("ok")
  states.push(await people())
  expect((await offered()).undo.slice(0, 2).map((step) => [step.code, step.title, step.count])).toEqual([
    ["people_removed", expect.stringMatching(/^代表\d+、代表\d+$/), 2],
    ["people_added", "新来的", 1],
  ])
  for (const state of [...states].reverse().slice(1)) {
    expect(code(await press())).toBe("ok")
    expect(await people()).toEqual(state)
  }
  for (const state of states.slice(1)) {
    expect(code(await press(actor, true))).toBe("ok")
    expect(await people()).toEqual(state)
  }
  expect(code(await press())).toBe("ok")
  const id = made.ok ? made.value.id : ""
  await db().task.create({ data: { eventId, kind: "OTHER", title: "试音", ownerId: id } })
  expect(await press()).toMatchObject({ refusal: { code: "person_in_use", name: "新来的" } })
  expect(code(await deleteParticipants(actor, { eventId, ids: [id] }))).toBe("ok")
  expect(code(await press())).toBe("ok")
  expect(await db().task.count({ where: { ownerId: id } })).toBe(1)
})

it("what somebody else has entered since stays and is named; their other fields do not matter", async () => {
  const [first] = ids
  await edit(actor, first, { post: "主任" })
  await edit(colleague, first, { unit: "县医院" })
  expect(code(await press())).toBe("ok")
  expect(code(await press(actor, true))).toBe("ok")
  await edit(colleague, first, { post: "院长" })
  const before = await people()
  expect(await press()).toMatchObject({
    refusal: { code: "step_overtaken", name: colleague.name, what: "person_changed" },
  })
  expect(await people()).toEqual(before)
})

it("several are taken back together or not at all", async () => {
  await bulkUpdate(actor, { eventId, ids, patch: { duty: "团长" } })
  await db().participation.update({ where: { id: ids[2] ?? "" }, data: { duty: "组长" } })
  const before = await people()
  expect(await press()).toMatchObject({ refusal: { code: "changed_since" } })
  expect(await people()).toEqual(before)
})

it("nothing of an erased person can be brought back", async () => {
  const [first = ""] = ids
  await edit(actor, first, { name: "曾用名甲", phone: "13800009999" })
  await edit(actor, first, { name: "现用名乙" })
  await edit(actor, ids[1], { post: "主任" })
  expect((await erasePerson(actor, { eventId, participationId: first })).ok).toBe(true)
  expect((await offered()).undo).toHaveLength(1)
  expect(JSON.stringify(await db().step.findMany({ select: { data: true, words: true } }))).not.toContain("曾用名甲")
})

it("a step that was stored before some fields existed brings its people back after the upgrade", async () => {
  await edit(actor, ids[0], { post: "主任" })
  const before = await people()
  expect(code(await deleteParticipants(actor, { eventId, ids: ids.slice(0, 1) }))).toBe("ok")
  const after = await people()
  await asOwner(`UPDATE "Step" SET data = jsonb_set(data, '{people,0,before}',
    (data #> '{people,0,before}') - '{accessNeeds,groupRole,tableName,honorific,attendsOnline}'::text[])
    WHERE "eventId" = '${eventId}'`)
  await asOwner(readFileSync("prisma/migrations/0147_sign_up_lists_and_steps/migration.sql", "utf8"))
  expect(code(await press())).toBe("ok")
  expect(await people()).toEqual(before)
  expect(code(await press(actor, true))).toBe("ok")
  expect(await people()).toEqual(after)
})
