import { readFileSync } from "node:fs"
import { beforeAll, describe, expect, it } from "vitest"
import { importRosterFile } from "@/lib/cli/demo/import-files"
import { previewImport } from "@/lib/core/guest-list/queries/import-preview"
import { importEventPeople } from "@/lib/core/guest-list/store/import"
import { participantsOf } from "@/lib/core/people/queries/participants"
import { rosterFor } from "@/lib/core/people/queries/roster"
import { participantInput } from "@/lib/core/people/schema"
import { BLANK_PERSON } from "@/lib/core/people/schema/fields"
import { copyParticipants } from "@/lib/core/people/store/copy"
import { createParticipant, updateParticipant } from "@/lib/core/people/store/edit"
import type { UserActor } from "@/lib/kernel/actor"
import { db } from "@/lib/platform/db"
import { writeWorkbook } from "@/lib/platform/xlsx"
import { accepted } from "@/tests/store/workflows/publishing/flow"
import { asOwner, freshDatabase } from "@/tests/support/database"
import { ask } from "@/tests/support/whole-state"
import { makeEvent, makeUser } from "./office"

freshDatabase()

const sample = (name: string) => ({ name, bytes: readFileSync(`prisma/sample/county-session/${name}`) })
let organiser: UserActor
let eventId: string

beforeAll(async () => {
  organiser = await makeUser("organiser", "ORGANISER")
  eventId = await makeEvent({ user: organiser })
})

async function digestOf(file: { name: string; bytes: Uint8Array }) {
  const preview = await previewImport(organiser, { eventId, file, answers: {} })
  if (!preview.ok) throw new Error(preview.refusal.code)
  return { ...preview.value, rows: preview.value.tables.flatMap(({ rows }) => rows) }
}

describe("the sample roster", () => {
  it("is imported as previewed: 233 deputies, 67 observers, 26 invited, 42 staff", async () => {
    const { digest, rows } = await digestOf(sample("roster.xlsx"))
    expect(rows.every(({ status }) => status === "create")).toBe(true)
    const outcome = await importEventPeople(organiser, { eventId, file: sample("roster.xlsx"), answers: {}, digest })
    expect(outcome).toMatchObject({
      ok: true,
      value: { create: 368, update: 0, unchanged: 0, error: 0 },
    })
    const people = await participantsOf(eventId)
    const count = (category: string) => people.filter((p) => p.category === category).length
    expect(["DEPUTY", "OBSERVER", "INVITED", "STAFF"].map(count)).toEqual([233, 67, 26, 42])
    expect(
      people
        .filter(({ name }) => name === "王伟")
        .map((p) => p.groupShortName)
        .sort(),
    ).toHaveLength(3)
    expect(new Set(people.filter(({ name }) => name === "王伟").map((p) => p.personId)).size).toBe(3)
    expect(people[0]).toMatchObject({
      name: "崔毅",
      groupName: "城关镇代表团",
      groupShortName: "城关",
      duty: "团长",
      rank: 1,
    })
    expect(people.filter((p) => p.groupShortName === "解放军")).toHaveLength(6)
  })

  it("leaves one audit row for the import", async () => {
    const rows = await db().auditEntry.findMany({ where: { eventId, action: "people.import" } })
    expect(rows).toHaveLength(1)
    expect(rows[0]).toMatchObject({
      actorName: "organiser",
      subjectTitle: "roster.xlsx",
      after: { created: 368 },
    })
  })

  it("imported again changes nothing and says so", async () => {
    const before = await participantsOf(eventId)
    const preview = await digestOf(sample("roster.xlsx"))
    expect(preview.rows.filter(({ status }) => status !== "unchanged")).toEqual([])
    expect(await importRosterFile(organiser, eventId, sample("roster.xlsx").bytes, "roster.xlsx")).toMatchObject({
      ok: false,
      refusal: { code: "nothing_to_import" },
    })
    expect(await participantsOf(eventId)).toEqual(before)
  })

  it("with errors imports the sound row only", async () => {
    const outcome = await importRosterFile(organiser, eventId, sample("roster-with-errors.xlsx").bytes, "e.xlsx")
    expect(outcome).toMatchObject({ ok: true, value: { create: 1, update: 0, joined: 1, error: 6 } })
    expect(await db().participation.count({ where: { eventId } })).toBe(369)
  })
})

describe("a corrected file", () => {
  const corrected = async (post: string) => ({
    name: "c.xlsx",
    bytes: await writeWorkbook([
      {
        name: "代表",
        columns: ["姓名", "代表团", "手机", "职务"].map((header) => ({ header })),
        rows: [["崔毅", "城关镇代表团", "19900001000", post]],
      },
    ]),
  })

  it("shows what changes, changes exactly that and keeps before and after in the audit", async () => {
    const file = await corrected("县委书记")
    const preview = await digestOf(file)
    expect(preview.rows[0]).toMatchObject({
      status: "update",
      changes: [{ label: { word: "people.fields.post" }, from: "工人", to: "县委书记" }],
    })
    expect(preview.notes).toMatchObject([{ code: "people_missing", data: { count: 233 } }])
    const outcome = await importEventPeople(organiser, { eventId, file, answers: {}, digest: preview.digest })
    expect(outcome).toMatchObject({ ok: true, value: { create: 0, update: 1 } })
    const people = await participantsOf(eventId)
    expect(people.find(({ name }) => name === "崔毅")).toMatchObject({ post: "县委书记", duty: "团长", rank: 1 })
    expect(people.filter((p) => p.category === "DEPUTY")).toHaveLength(234)
    const [audit] = await db().auditEntry.findMany({ where: { eventId, action: "people.import_update" } })
    expect(audit).toMatchObject({ subjectTitle: "崔毅", before: { post: "工人" }, after: { post: "县委书记" } })
  })

  it("is refused when the list changed after the preview, and nothing is written", async () => {
    const file = await corrected("县长")
    const { digest } = await digestOf(file)
    const [cui] = (await participantsOf(eventId)).filter(({ name }) => name === "崔毅")
    await updateParticipant(organiser, { eventId, id: cui?.id ?? "", patch: { post: "主任" } })
    expect(await importEventPeople(organiser, { eventId, file, answers: {}, digest })).toMatchObject({
      ok: false,
      refusal: { code: "import_changed_meanwhile" },
    })
    expect((await participantsOf(eventId)).find(({ id }) => id === cui?.id)?.post).toBe("主任")
  })
})

it("an upgrade learns from the audit log what was entered by hand since the last import", async () => {
  const own = await makeEvent({ user: organiser })
  expect(await importRosterFile(organiser, own, sample("roster.xlsx").bytes, "roster.xlsx")).toMatchObject({ ok: true })
  const [first] = await participantsOf(own)
  await updateParticipant(organiser, { eventId: own, id: first?.id ?? "", patch: { duty: "召集人", groupId: "" } })
  const said = () =>
    db().participation.findMany({
      where: { eventId: own },
      orderBy: { id: "asc" },
      select: { id: true, imported: true },
    })
  const before = await said()
  await db().participation.updateMany({ where: { eventId: own }, data: { imported: {} } })
  const [, upgrade = ""] = readFileSync("prisma/migrations/0022_imported_fields/migration.sql", "utf8").split(
    /^ALTER TABLE .*$/m,
  )
  await ask(process.env.DATABASE_URL ?? "", upgrade)
  for (const [at, { id, imported }] of (await said()).entries()) {
    const known = imported as Record<string, string>
    if (id === first?.id) expect([known.duty, known.groupName, known.name]).toEqual([undefined, undefined, first.name])
    else expect(known).toMatchObject(before[at]?.imported as object)
  }
})

describe("who may", () => {
  it("others read no such event; clerks without the area and door staff may not", async () => {
    const stranger = await makeUser("stranger", "ORGANISER")
    const clerk = await makeUser("clerk", "CLERK")
    const door = await makeUser("door", "DOOR")
    await db().eventMember.createMany({
      data: [
        { eventId, userId: clerk.id, areas: ["seating"] },
        { eventId, userId: door.id, areas: [] },
      ],
    })
    const file = sample("roster.xlsx")
    const input = { eventId, file, answers: {}, digest: "" }
    expect(await previewImport(stranger, { eventId, file, answers: {} })).toMatchObject({
      refusal: { code: "no_such_event" },
    })
    expect(await importEventPeople(stranger, input)).toMatchObject({ refusal: { code: "no_such_event" } })
    for (const user of [clerk, door]) {
      expect(await previewImport(user, { eventId, file, answers: {} })).toMatchObject({
        refusal: { code: "not_allowed" },
      })
      expect(await importEventPeople(user, input)).toMatchObject({ refusal: { code: "not_allowed" } })
    }
    const seen = await rosterFor(door, eventId)
    expect(seen?.rows.some((row) => row.phone !== "" || row.diet !== "" || row.wheelchair || row.remark !== "")).toBe(
      false,
    )
    const own = await rosterFor(organiser, eventId)
    expect(
      own?.rows.find(({ name, groupShortName }) => name === "王伟" && groupShortName === "城关")?.displayName,
    ).toBe("王伟（城关）")
    expect(await rosterFor(stranger, eventId)).toBeNull()
  })
})

it("5,000 people go in together, with statistics that still show small tables", async () => {
  await asOwner("ANALYZE")
  const big = await makeEvent({ user: organiser })
  const rows = Array.from({ length: 5000 }, (_, n) => [
    `代表${"一二三四五六七八九十"[n % 10]}`,
    `138${String(n).padStart(8, "0")}`,
    `第${(n % 20) + 1}代表团`,
  ])
  const columns = ["姓名", "手机", "代表团"].map((header) => ({ header }))
  const bytes = await writeWorkbook([{ name: "代表", columns, rows }])
  expect(await importRosterFile(organiser, big, bytes, "big.xlsx")).toMatchObject({
    ok: true,
    value: { create: 5000 },
  })
  expect(await db().participation.count({ where: { eventId: big } })).toBe(5000)
})

describe("what was entered by hand since the last import", () => {
  const list = async (presidium: string, post: string, remark = "") => ({
    name: "list.xlsx",
    bytes: await writeWorkbook([
      {
        name: "代表",
        columns: ["姓名", "代表团", "手机", "职务", "主席团", "备注"].map((header) => ({ header })),
        rows: ["甲一", "乙二", "丙三"].map((name, at) => [
          name,
          "城关镇代表团",
          `1390000100${at}`,
          post,
          presidium,
          remark,
        ]),
      },
    ]),
  })
  const take = async (own: string, file: { name: string; bytes: Uint8Array }, answers = {}) => {
    const input = { eventId: own, file, answers }
    const { digest, questions } = accepted(await previewImport(organiser, input))
    const byHand = questions.find(({ code, answer }) => code === "by_hand" && answer === "byHand")?.count ?? 0
    return { byHand, done: await importEventPeople(organiser, { ...input, digest }) }
  }
  const dutiesIn = async (own: string) =>
    Object.fromEntries(
      (await participantsOf(own)).map(({ name, presidiumDuty, post }) => [name, [presidiumDuty, post]]),
    )

  it("stays, is shown, and is taken over field by field or all at once", async () => {
    const own = await makeEvent({ user: organiser })
    await take(own, await list("成员", "工人"))
    const [jia, yi, bing] = await participantsOf(own)
    for (const { id = "" } of [jia ?? {}, yi ?? {}])
      await updateParticipant(organiser, { eventId: own, id, patch: { presidiumDuty: "常务主席" } })
    await updateParticipant(organiser, { eventId: own, id: bing?.id ?? "", patch: { wheelchair: true } })

    const second = await take(own, await list("成员", "县长", "素食"))
    expect(second.done).toMatchObject({ value: { update: 3 } })
    expect(second.byHand).toBe(3)
    expect(await dutiesIn(own)).toEqual({
      甲一: ["常务主席", "县长"],
      乙二: ["常务主席", "县长"],
      丙三: ["成员", "县长"],
    })
    expect((await participantsOf(own)).find(({ name }) => name === "丙三")?.wheelchair).toBe(true)

    const file = await list("成员", "县长", "素食")
    const each = accepted(
      await previewImport(organiser, { eventId: own, file, answers: { by_hand: "oneByOne" } }),
    ).questions
    const values = each.filter(({ code }) => code === "by_hand_value")
    expect(values).toMatchObject([{ data: { name: "甲一", from: "常务主席", to: "成员" } }, { data: { name: "乙二" } }])
    const chosen = Object.fromEntries(values.map(({ key }, at) => [key, at === 0 ? "fromFile" : "byHand"]))
    expect((await take(own, file, { ...chosen, by_hand: "oneByOne" })).done).toMatchObject({ value: { update: 1 } })
    expect((await dutiesIn(own)).甲一).toEqual(["成员", "县长"])
    await updateParticipant(organiser, { eventId: own, id: jia.id, patch: { post: "书记" } })
    const all = await take(own, await list("成员", "县长", "素食"), { by_hand: "fromFile" })
    expect(all).toMatchObject({ done: { value: { update: 2 } }, byHand: 0 })
    expect((await dutiesIn(own)).乙二).toEqual(["成员", "县长"])
  })

  it("is all of somebody who was added by hand, but for what was left blank; nothing of somebody copied", async () => {
    const own = await makeEvent({ user: organiser })
    const blank = participantInput.parse({ ...BLANK_PERSON, groupId: "", name: "甲一", phone: "13900001000" })
    await createParticipant(organiser, { ...blank, post: "局长", eventId: own })
    await take(own, await list("成员", "工人"))
    expect((await dutiesIn(own)).甲一).toEqual(["成员", "局长"])
    const next = await makeEvent({ user: organiser })
    const ids = (await participantsOf(own)).map(({ id }) => id)
    expect(await copyParticipants(organiser, { eventId: next, fromEventId: own, ids })).toMatchObject({ ok: true })
    await take(next, await list("", "县长"))
    expect((await dutiesIn(next)).乙二).toEqual(["", "县长"])
  })
})

it.each([
  ["the event has a hotel", (eventId) => db().hotel.create({ data: { eventId, name: "云溪宾馆" } })],
  ["it lasts overnight", (id) => db().event.update({ where: { id }, data: { endsOn: "2027-01-14" } })],
])("names new people without a sex once %s", async (_, change) => {
  const file = { name: "列席.csv", bytes: Buffer.from("姓名,性别\n欧阳松,男\n司马青,\n") }
  const input = { eventId: await makeEvent({ user: organiser }), file, answers: {} }
  await db().event.update({ where: { id: input.eventId }, data: { startsOn: "2027-01-13", endsOn: "2027-01-13" } })
  expect((await previewImport(organiser, input)).value.notes).toEqual([])
  await change(input.eventId)
  expect((await previewImport(organiser, input)).value.notes).toMatchObject([
    { code: "people_without_sex", data: { names: { list: ["司马青"] } } },
  ])
})
