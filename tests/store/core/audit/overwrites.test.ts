import { beforeAll, expect, test } from "vitest"
import { updatePerson } from "@/lib/core/directory/store/people"
import { updateParticipant } from "@/lib/core/people/store/edit"
import { personData } from "@/lib/core/people/store/person-data"
import { saveShiftInput } from "@/lib/day/duty/schema"
import { saveShift } from "@/lib/day/duty/store/plan"
import { draftCircular, saveCircular } from "@/lib/follow-up/follow-up/store/circulars"
import type { UserActor } from "@/lib/kernel/actor"
import { visitFor } from "@/lib/logistics/visits/queries/visit"
import { createVisitInput, stopInput } from "@/lib/logistics/visits/schema/inputs"
import { saveStop } from "@/lib/logistics/visits/store/programme"
import { createVisit } from "@/lib/logistics/visits/store/visit"
import { db } from "@/lib/platform/db"
import { asEdit } from "@/lib/platform/editing"
import { draftLetter, editLetter } from "@/lib/session/letters/store/letters"
import { savePlan } from "@/lib/workflows/year/store/plan"
import { accepted, NOW } from "@/tests/store/workflows/publishing/flow"
import { makeWorld, WORLD } from "@/tests/support/actions/world"
import { freshDatabase } from "@/tests/support/database"
import { makeUser } from "@/tests/support/users"

freshDatabase()

let first: UserActor
let second: UserActor
beforeAll(async () => {
  await makeWorld()
  first = await makeUser("jia", "ADMINISTRATOR")
  second = await makeUser("yi", "ADMINISTRATOR")
})

const openForm = async () => ({
  revision: Number((await db().auditEntry.findFirst({ orderBy: { id: "desc" } }))?.id ?? 0),
  own: [],
})
const stored = () => db().person.findFirstOrThrow({ where: { participations: { some: { id: WORLD.personId } } } })
const onList = (actor, patch) => updateParticipant(actor, { eventId: WORLD.eventId, id: WORLD.personId, patch })
const inDirectory = (actor, person, change) =>
  updatePerson(actor, { ...personData(person), ...change, personId: person.id })

test("a phone that was changed on an event's list is not put back by an older form of the directory", async () => {
  const [seen, shown] = [await openForm(), await stored()]
  await onList(first, { phone: "13900000001" })
  const held = await asEdit(seen, () => inDirectory(second, shown, { post: "副局长" }))
  expect(held.refusal).toEqual({ code: "changed_meanwhile" })
  expect(held.question).toMatchObject({
    overwrite: {
      title: shown.name,
      clashes: [
        { label: { "zh-CN": "电话" }, by: { en: first.name }, stored: { theirs: "13900000001", mine: shown.phone } },
      ],
    },
  })
  expect(await stored()).toMatchObject({ phone: "13900000001", post: shown.post })
  const both = await asEdit(seen, () => inDirectory(second, shown, { post: "副局长", phone: "13900000001" }))
  expect(both.ok).toBe(true)
  expect(await stored()).toMatchObject({ phone: "13900000001", post: "副局长" })
})

test("a tab is not held up by its own saves, but by those of the same user in another", async () => {
  const seen = await openForm()
  const { wrote } = await asEdit(seen, () => onList(first, { remark: "一" }))
  expect((await asEdit(seen, () => onList(first, { remark: "二" }))).ok).toBe(false)
  expect((await asEdit({ ...seen, own: [wrote] }, () => onList(first, { remark: "三" }))).ok).toBe(true)
})

test("a record with a revision of its own asks the same question, and again if it has changed once more", async () => {
  const save = (actor, revision, intro) => savePlan(actor, { year: 2031, revision, intro, adoptedOn: "" })
  await save(first, 0, "原稿")
  const seen = await openForm()
  await save(first, 1, "甲稿")
  expect(await save(second, 1, "乙稿")).toMatchObject({ refusal: { code: "changed_meanwhile" } })
  const overwrite = (asked) =>
    asEdit({ revision: asked.question.overwrite.revision, own: [], overwrites: true }, () => save(second, 1, "乙稿"))
  const asked = await asEdit(seen, () => save(second, 1, "乙稿"))
  expect(asked.question.overwrite.clashes[0].values).toMatchObject({ was: { en: "原稿" }, theirs: { en: "甲稿" } })
  await save(first, 2, "甲二稿")
  const again = await overwrite(asked)
  expect(again.ok).toBe(false)
  expect((await overwrite(again)).ok).toBe(true)
  expect(await db().yearPlan.findUnique({ where: { year: 2031 } })).toMatchObject({ intro: "乙稿", revision: 4 })
})

test("a person who is on several lists is asked about once, in one line", async () => {
  const [seen, shown] = [await openForm(), await stored()]
  await inDirectory(first, shown, { post: "甲职" })
  const save = () => inDirectory(second, shown, { post: "乙职" })
  const { revision, clashes } = (await asEdit(seen, save)).question.overwrite
  expect(clashes).toHaveLength(1)
  expect((await asEdit({ revision, own: [], overwrites: true }, save)).ok).toBe(true)
})

/** Each makes a record, and returns its form as two clerks have opened it, with what each of them types. */
const FORMS = {
  async shift() {
    const shift = { eventId: WORLD.eventId, role: "staff", from: "2027-01-12T08:00", holderId: null }
    const save = (actor, shiftId, to) =>
      saveShift(actor, saveShiftInput.parse({ ...shift, shiftId, to: `2027-01-12T${to}` }), NOW)
    accepted(await save(first, null, "20:00"))
    const { id } = await db().dutyShift.findFirstOrThrow({ where: { eventId: WORLD.eventId }, orderBy: { id: "desc" } })
    return { save: (actor, typed) => save(actor, id, typed), typed: ["18:00", "19:00"] }
  },
  async stop() {
    const visit = { kind: "reception", unit: "邻县人大", purpose: "考察", startsOn: "2027-02-01", endsOn: "2027-02-01" }
    const { eventId } = accepted(await createVisit(first, createVisitInput.parse(visit), NOW))
    const stop = { eventId, day: "2027-02-01", from: "09:00", to: "10:00", attendeeIds: [] }
    accepted(await saveStop(first, stopInput.parse({ ...stop, title: "参观" }), NOW))
    const { id: stopId } = await db().visitStop.findFirstOrThrow({ where: { eventId } })
    const [{ revision }] = (await visitFor(first, eventId, NOW)).visit.stops
    return {
      save: (actor, title) => saveStop(actor, stopInput.parse({ ...stop, stopId, revision, title }), NOW),
      typed: ["座谈", "调研"],
    }
  },
  async letter() {
    const { eventId } = WORLD
    const { letterId } = accepted(await draftLetter(first, { eventId, kind: "meeting", meetingId: null }))
    const { content, revision } = await db().letter.findUniqueOrThrow({ where: { id: letterId } })
    const save = (actor, contact) =>
      editLetter(actor, { eventId, letterId, revision, edit: "fields", fields: { ...content, contact } })
    return { save, typed: ["小王", "小李"] }
  },
  async circular() {
    const words = { month: "2026-12", day: "2026-12-31", title: "通报", addressee: "各单位", opening: "", demands: "" }
    accepted(await draftCircular(first, words, NOW))
    return {
      save: (actor, remarks) => saveCircular(actor, { ...words, revision: 0, remarks }, NOW),
      typed: ["甲的讲评", "乙的讲评"],
    }
  },
}

test.each(Object.keys(FORMS))("the form of a %s shows the colleague's change, and can overwrite it", async (name) => {
  const { save, typed } = await FORMS[name]()
  const seen = await openForm()
  accepted(await save(first, typed[0]))
  const { revision, clashes } = (await asEdit(seen, () => save(second, typed[1]))).question.overwrite
  expect(clashes[0].values.theirs["zh-CN"]).toContain(typed[0])
  accepted(await asEdit({ revision, own: [], overwrites: true }, () => save(second, typed[1])))
})
