// @module-tag long
import { expect, test } from "vitest"
import { importRoomsFile, importRosterFile, importScheduleFile } from "@/lib/cli/demo/import-files"
import { must } from "@/lib/cli/demo/must"
import { db } from "@/lib/platform/db"
import { seatEverybody } from "@/lib/seating/store/seat-everybody"
import { printPageData } from "@/lib/session/documents/queries/page-data"
import { documentInput } from "@/lib/session/documents/schema"
import { pictureOfDocument } from "@/lib/session/documents/store/picture"
import { printDocument } from "@/lib/session/documents/store/print"
import { reprintStale } from "@/lib/session/documents/store/reprint"
import { publishDraft } from "@/lib/workflows/review/store/submit"
import { createSession } from "@/lib/workflows/start/store/session"
import { freshDatabase } from "@/tests/support/database"
import { guestNames } from "@/tests/support/dinner-plan"
import { NEW_YORK } from "@/tests/support/office-profile"
import { textOf } from "@/tests/support/pdf-text"
import { saveOfficeProfile } from "@/tests/support/save-office-profile"
import { makeUser } from "@/tests/support/users"

freshDatabase()

const NAMES = guestNames(26)
const SET = [
  ["floor-plan", { marks: "meals", size: "a1" }],
  ["poster"],
  ["table-cards"],
  ["name-cards", { cards: "tent", marks: "meals" }],
] as const

/** A dinner at round tables whose guests have all chosen salmon. Nobody is seated yet. */
async function makeDinner(name: string) {
  await saveOfficeProfile(NEW_YORK)
  const actor = await makeUser(name, "ORGANISER")
  const days = { startsOn: "2027-03-02", endsOn: "2027-03-02", zone: NEW_YORK.zone }
  const { eventId } = must("event", await createSession(actor, { title: name, shortTitle: "", ...days }))
  const file = (...lines: string[]): Buffer => Buffer.from(lines.join("\n"))
  must("rooms", await importRoomsFile(actor, file("场馆,会场,容量,布局", `Town Hall,${name},40,Banquet`), "rooms.csv"))
  const invite = async (names: readonly string[]) =>
    must(
      "roster",
      await importRosterFile(
        actor,
        eventId,
        file("姓名,单位", ...names.map((guest) => `${guest},${name}`)),
        "people.csv",
      ),
    )
  await invite(NAMES)
  const schedule = file(
    "会议名称,类型,日期,开始,结束,会场,参加范围",
    `Dinner,Meal,2027-03-02,18:00,20:00,${name},全体代表`,
  )
  must("schedule", await importScheduleFile(actor, eventId, schedule, "programme.csv"))
  const { id: meeting } = await db().meeting.findFirstOrThrow({ where: { eventId } })
  const { id: questionId } = await db().question.create({ data: { eventId, label: "Main course", kind: "MEAL" } })
  const { id: optionId } = await db().questionOption.create({ data: { questionId, label: "Salmon" } })
  const people = await db().participation.findMany({ where: { eventId } })
  await db().questionAnswer.createMany({
    data: people.map(({ id }) => ({ participationId: id, questionId, optionId, chosenAt: new Date("2027-01-01") })),
  })
  let minutes = 0
  const when = () => ({ now: new Date(Date.UTC(2027, 2, 1, 15, minutes++)), locale: "en" }) as const
  const ask = (kind: string, choices = {}) => documentInput.parse({ kind, meeting, ...choices })
  return {
    ...{ actor, eventId, questionId, invite, when, ask },
    seat: async () => must("seats", await seatEverybody(actor, { eventId })),
    publish: async (number: number) => {
      const { draftRevision } = await db().event.findUniqueOrThrow({ where: { id: eventId } })
      must("publishing", await publishDraft(actor, { eventId, draftRevision, number, answerBy: null }, when().now))
    },
    print: async (kind: string, choices = {}): Promise<string[]> => {
      const { bytes } = must(kind, await printDocument(actor, eventId, ask(kind, choices), when()))
      return (await textOf(bytes)).map(({ boxes }) =>
        boxes
          .map(({ text }) => text)
          .join(" ")
          .replace(/\s+/g, " "),
      )
    },
    page: async () => await printPageData(actor, eventId, "latest", meeting, "en"),
  }
}

test("after two drop-outs and a late couple, only the changed cards are printed again", async () => {
  const { actor, eventId, invite, seat, publish, print, page, when } = await makeDinner("Gala")
  await seat()
  await publish(1)
  for (const [kind, choices] of SET) await print(kind, choices)
  expect((await page()).sheet).toMatchObject({ hasTables: true, sheets: [], cards: { print: [], remove: [] } })

  await invite(["Owen Price", "Cara Price"])
  await seat()
  const gone = await db().seatAssignment.findMany({ where: { seatId: { in: ["0/0/0", "0/0/1"] }, plan: { eventId } } })
  await db().participation.deleteMany({ where: { id: { in: gone.map(({ participationId }) => participationId) } } })
  await publish(2)
  const { cards, cardChoices, sheets } = (await page()).sheet
  expect(cards.print.map(({ card }) => card.name).sort()).toEqual(["Cara Price", "Owen Price"])
  expect(cards.remove).toHaveLength(2)
  const tables = new Set(
    [...cards.remove, ...cards.print.map(({ card }) => card)].map(({ seat }) => seat.split(",")[0]),
  )
  expect(Object.fromEntries(sheets.map(({ print: { kind }, people }) => [kind, people]))).toEqual({
    "floor-plan": 4,
    poster: 4,
    "table-cards": tables.size,
  })

  const [sheet, ...more] = await print("name-cards", { ...cardChoices, only: "changed" })
  expect(more).toEqual([])
  expect([...NAMES, "Owen Price", "Cara Price"].filter((name) => sheet.includes(name))).toEqual([
    "Owen Price",
    "Cara Price",
  ])
  expect(await print("table-cards", { only: "changed" })).toHaveLength(tables.size)
  expect((await page()).sheet.sheets.map(({ print: { kind } }) => kind).sort()).toEqual(["floor-plan", "poster"])
  must("reprints", await reprintStale(actor, eventId, when()))
  expect(await page()).toMatchObject({ stale: [], sheet: { sheets: [], cards: { print: [], remove: [] } } })
})

test("meal marks need the right to see personal data, are not stored, and go out of date with the meal", {
  tags: "ci",
}, async () => {
  const { eventId, questionId, seat, publish, print, page, ask, when } = await makeDinner("Supper")
  await seat()
  await publish(1)
  const checker = await makeUser("checker", "CHECKER", { eventId })
  for (const [kind, choices] of [SET[0], SET[3]]) {
    for (const make of [printDocument, pictureOfDocument])
      expect(await make(checker, eventId, ask(kind, choices), when())).toMatchObject({
        refusal: { code: "needs_hidden" },
      })
    expect((await print(kind, { ...choices, marks: "none" })).join()).not.toContain("Salmon")
    expect((await print(kind, choices))[0]).toContain("S Salmon")
  }
  expect((await printPageData(checker, eventId, "latest")).offersMarks).toBe(false)
  const stored = [await db().printRecord.findMany(), await db().auditEntry.findMany({ select: { after: true } })]
  expect(JSON.stringify(stored)).not.toContain("Salmon")

  const { id: optionId } = await db().questionOption.create({ data: { questionId, label: "Risotto" } })
  await db().questionAnswer.updateMany({
    where: { questionId, participation: { person: { name: "Aoife Fitzgerald" } } },
    data: { optionId, chosenAt: when().now },
  })
  const { cards, cardChoices, sheets } = (await page()).sheet
  expect(cards.print).toMatchObject([{ card: { name: "Aoife Fitzgerald" }, why: ["meal"] }])
  expect(sheets).toMatchObject([{ print: { kind: "floor-plan" }, names: ["Aoife Fitzgerald"] }])
  expect(await print("name-cards", { ...cardChoices, only: "changed" })).toEqual([expect.stringContaining("R Risotto")])
  expect((await page()).sheet.cards.print).toEqual([])
})

test("a paper is outdated exactly when a value that it prints differs, also without a new version", async () => {
  const { eventId, questionId, seat, publish, print, page, when } = await makeDinner("Banquet")
  await seat()
  await publish(1)
  const printAll = async () => {
    for (const [kind, choices] of [...SET, ["sign-in"]]) await print(kind, choices)
  }
  const outdated = async () => {
    const { sheet, stale } = await page()
    const found = [
      ...sheet.cards.print.map(({ why }) => `card: ${why}`),
      ...sheet.sheets.map(({ print }) => print.kind),
    ]
    expect(stale.reduce((sum, { cards, sheets }) => sum + cards + sheets, 0)).toBe(found.length)
    return found.sort()
  }
  const where = { eventId, person: { name: "Aoife Fitzgerald" } }
  const edit = (data) => db().participation.updateMany({ where, data })
  await printAll()
  await db().questionAnswer.updateMany({ where: { questionId }, data: { chosenAt: new Date(+when().now + 60_000) } })
  await edit({ remark: "Arrives late", accessNeeds: "Hearing loop" })
  expect(await outdated()).toEqual([])
  await edit({ diet: "No nuts" })
  expect(await outdated()).toEqual(["card: meal", "floor-plan"])
  await edit({ diet: "" })
  expect(await outdated()).toEqual([])
  await edit({ wheelchair: true })
  expect(await outdated()).toEqual(["floor-plan"])
  await edit({ wheelchair: false, honorific: "Dr" })
  expect(await outdated()).toEqual(["card: details", "poster", "table-cards"])
  await edit({ honorific: "" })
  await db().person.updateMany({ where: where.person, data: { post: "Treasurer" } })
  await publish(2)
  expect(await outdated()).toEqual(["sign-in"])
})

test("a print that has no record of its marks is outdated by a dish or a diet that was given since", async () => {
  const { eventId, seat, publish, print, page, when } = await makeDinner("Feast")
  await seat()
  await publish(1)
  await print(...SET[3])
  const { id, contents } = await db().printRecord.findFirstOrThrow({ where: { eventId } })
  const cards = contents.cards.map(({ values: _, ...card }) => card)
  await db().printRecord.update({ where: { id }, data: { contents: { ...contents, cards, format: undefined } } })
  expect((await page()).sheet.cards.print).toEqual([])
  const givenAt = new Date(+when().now + 60_000)
  await db().answerOrigin.create({ data: { participationId: cards[0].id, part: "diet", source: "PERSON", givenAt } })
  expect((await page()).sheet.cards.print).toMatchObject([{ card: { id: cards[0].id }, why: ["meal"] }])
})

test("the print page opens a dinner in the draft until its tables are published", async () => {
  const { seat, publish, page } = await makeDinner("Lunch")
  await publish(1)
  await seat()
  expect(await page()).toMatchObject({ version: null, sheet: { seated: 26, hasTables: true } })
  await publish(2)
  expect(await page()).toMatchObject({ version: 2, sheet: { seated: 26 } })
})
