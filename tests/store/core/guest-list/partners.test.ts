// @module-tag long
import { expect, test } from "vitest"
import { mergePersons } from "@/lib/core/directory/store/merge"
import { personalCopy } from "@/lib/core/guest-list/queries/personal-copy"
import { setAnswerCells } from "@/lib/core/guest-list/store/edit"
import { FILE_COUNTS } from "@/lib/core/imports/rules/by-hand"
import { writtenBy } from "@/lib/core/imports/schema/preview"
import { rosterSheet } from "@/lib/core/people/rules/roster-sheet"
import { deleteParticipants } from "@/lib/core/people/store/remove"
import { db } from "@/lib/platform/db"
import { wordsFor } from "@/lib/platform/messages"
import { nextTime } from "@/lib/workflows/event-file/schema/file"
import { eventFileOf } from "@/lib/workflows/event-file/store/export"
import { importEvent } from "@/lib/workflows/event-file/store/import"
import { erasePerson } from "@/lib/workflows/privacy/store/erase"
import { accepted } from "@/tests/store/workflows/publishing/flow"
import { freshDatabase } from "@/tests/support/database"
import { makeUser } from "@/tests/support/users"
import { conference, NOW } from "./conference"

freshDatabase({ forEachTest: true })

/** Each row is "name,letter of the address,partner". */
const file = (...rows: string[]) =>
  ["Name,Email,Partner", ...rows.map((row) => row.replace(/,(\w),/, ",$1@example.org,"))].join("\n")
const COUPLE = file("Al Orr,a,Bo Orr", "Bo Orr,b,Al Orr", "Cy Fox,c,")

/** Who names whom, by the letters of their addresses. */
async function links(eventId: string) {
  const rows = await db().participation.findMany({
    where: { eventId, partnerId: { not: null } },
    include: { person: true, partner: { include: { person: true } } },
  })
  return rows.map(({ person, partner }) => `${person.email[0] ?? "-"}${partner.person.email[0]}`).sort()
}

test.each([
  ["each other", [COUPLE], ["ab", "ba"], 3],
  ["one-sided", [file("Al Orr,a,", "Bo Orr,b,Al Orr")], ["ba"], 2],
  ["another spelling", [file("Al Orr,a,BO  ORR", 'Bo Orr,b,"Orr, Al"')], ["ab", "ba"], 2],
  ["somebody on the list", [file("Al Orr,a,"), file("Bo Orr,,Al Orr")], ["-a"], 2],
  ["namesakes, mutually", [file("Al Orr,a,Bo Orr", "Bo Orr,b,", "Bo Orr,c,Al Orr")], ["ac", "ca"], 3],
  ["namesakes", [file("Al Orr,a,Bo Orr", "Bo Orr,b,", "Bo Orr,c,")], [], 3],
  ["two others", [file("Al Orr,a,Bo Orr; Cy Fox", "Bo Orr,b,", "Cy Fox,c,")], [], 3],
  ["a guest", [file("Al Orr,a,Bo Orr", "Bo Orr,,Al Orr")], [], 2],
  ["a guest and a partner", [file("Al Orr,a,Kit Orr; Bo Orr", "Bo Orr,b,")], ["ab"], 3],
  ["another partner", [COUPLE, file("Al Orr,a,Cy Fox")], ["ac"], 3],
  ["nobody any more", [COUPLE, file("Al Orr,a,", "Bo Orr,b,")], [], 3],
  ["only guests", [COUPLE, "Name,Email,Guests\nAl Orr,a@example.org,Kit Orr"], ["ab", "ba"], 4],
])("rows that name %s", async (_, files, expected, count) => {
  const { eventId, addPeople, preview } = await conference()
  for (const text of files) accepted(await addPeople(text))
  expect([await links(eventId), await db().participation.count({ where: { eventId } })]).toEqual([expected, count])
  expect(writtenBy(await preview(files.at(-1)))).toBe(0)
})

test("the preview shows a partner, and the import is undone and redone", async () => {
  const { eventId, addPeople, preview, undo } = await conference()
  expect(JSON.stringify(await preview(COUPLE))).toContain("guestList.columns.partner")
  accepted(await addPeople(COUPLE))
  accepted(await undo())
  expect(await db().participation.count({ where: { eventId } })).toBe(0)
  accepted(await undo(true))
  expect(await links(eventId)).toEqual(["ab", "ba"])
  const changed = file("Cy Fox,c,Al Orr")
  expect(writtenBy(await preview(changed))).toBe(1)
  accepted(await addPeople(changed))
  accepted(await undo())
  expect(await links(eventId)).toEqual(["ab", "ba"])
})

test("an edit is recorded, outlasts the same file, and is undone", async () => {
  const { eventId, addPeople, preview, setCell, idOf, undo, table } = await conference()
  accepted(await addPeople(COUPLE))
  expect(accepted(await setCell("Al Orr", "partner", await idOf("Cy Fox")))).toEqual({ changed: 3 })
  expect(await table()).toMatchObject({ "Al Orr": { Partner: "Cy Fox" }, "Cy Fox": { Partner: "Al Orr" } })
  expect(await db().auditEntry.count({ where: { action: "people.answer" } })).toBe(3)
  expect(writtenBy(await preview(COUPLE))).toBe(0)
  accepted(await addPeople(`${COUPLE}\nDi Fox,d@example.org,`))
  expect(await links(eventId)).toEqual(["ac", "ca"])
  accepted(await setCell("Cy Fox", "partner", ""))
  expect(await links(eventId)).toEqual([])
  accepted(await undo())
  expect(await links(eventId)).toEqual(["ac", "ca"])
})

test("a partner is somebody else on this list, set by somebody who may edit people", { tags: "ci" }, async () => {
  const { eventId, addPeople, setCell, idOf } = await conference()
  accepted(await addPeople(`${COUPLE}\nCy Fox,d@example.org,`))
  for (const given of ["Al Orr", "Cy Fox", "Nobody Known"])
    expect((await setCell("Al Orr", "partner", given)).refusal).toEqual({ code: "partner_unclear" })
  const clerk = await makeUser("clerk", "CLERK")
  await db().eventMember.create({ data: { eventId, userId: clerk.id, areas: ["seating"] } })
  const input = { eventId, ids: [await idOf("Al Orr")], column: "partner", values: [] }
  expect((await setAnswerCells(clerk, input, NOW)).refusal).toEqual({ code: "not_allowed" })
  expect(await links(eventId)).toEqual(["ab", "ba"])
})

test("an export changes nothing in its own event, and restores cleared partners if the file is chosen", async () => {
  const { eventId, addPeople, preview, setCell, list } = await conference()
  accepted(await addPeople(file("Al Orr,a,Kit Orr", "Bo Orr,b,")))
  accepted(await setCell("Al Orr", "partner", "bo orr"))
  const { rows, added } = await list()
  const sheet = rosterSheet(rows, true, wordsFor("en", "people"), { assembly: "ordinary", inUse: [], added })
  const text = [sheet.columns.map(({ header }) => header), ...sheet.rows].join("\n")
  expect(writtenBy(await preview(text))).toBe(0)
  accepted(await setCell("Al Orr", "partner", ""))
  accepted(await addPeople(text, FILE_COUNTS))
  expect(await links(eventId)).toEqual(["ab", "ba"])
})

test("partners outlast an event file, a removal that is undone and a merge; erasure leaves no trace", {
  tags: "ci",
}, async () => {
  const { actor, eventId, event, addPeople, idOf, undo } = await conference()
  accepted(await addPeople(COUPLE))
  const [al, bo] = await Promise.all(["Al Orr", "Bo Orr"].map(idOf))
  const copied = await personalCopy.QuestionAnswer({ participations: [{ id: al, eventId }], locale: "en" })
  expect(copied.map((line) => line.slice(1))).toEqual([["Partner", "Bo Orr"]])
  const saved = await eventFileOf(await event(), true, NOW)
  accepted(await deleteParticipants(actor, { eventId, ids: [bo] }))
  accepted(await undo())
  const { id: keptId } = await db().person.create({ data: { name: "Bo Orr", keptFor: "" } })
  const { personId } = await db().participation.findUniqueOrThrow({ where: { id: bo } })
  accepted(await mergePersons(actor, { keptId, goneIds: [personId] }, NOW))
  expect(await links(eventId)).toEqual(["ab", "ba"])
  accepted(await erasePerson(actor, { eventId, participationId: bo }))
  expect(await links(eventId)).toEqual([])
  expect(JSON.stringify(await db().participation.findMany())).not.toContain("Bo Orr")
  const read = accepted(await importEvent(actor, saved, nextTime.parse({}), NOW))
  expect(await links(read.eventId)).toEqual(["ab", "ba"])
})

test.each([
  ["配偶", "Bo Orr", "", true],
  ["Other half", "Bo Orr", "Al Orr", true],
  ["Introduced by", "Bo Orr", "Cy Fox", false],
])(
  "a column %j in which Al names %j and Bo names %j makes them a couple: %s",
  async (heading, first, second, isCouple) => {
    const { eventId, addPeople } = await conference()
    accepted(await addPeople(file(`Al Orr,a,${first}`, `Bo Orr,b,${second}`, "Cy Fox,c,").replace("Partner", heading)))
    expect((await db().participation.count({ where: { eventId, partnerId: { not: null } } })) > 0).toBe(isCouple)
  },
)
