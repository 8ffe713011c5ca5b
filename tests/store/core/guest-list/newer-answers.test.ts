// @module-tag long
import { expect, test } from "vitest"
import { FILE_COUNTS } from "@/lib/core/imports/rules/by-hand"
import { askLeave } from "@/lib/core/leave/store/request"
import { updateParticipant } from "@/lib/core/people/store/edit"
import { db } from "@/lib/platform/db"
import { editPlan } from "@/lib/workflows/editing/store/edit-plan"
import { accepted } from "@/tests/store/workflows/publishing/flow"
import { freshDatabase } from "@/tests/support/database"
import { conference, FRIDAY, NOW, THURSDAY } from "./conference"

freshDatabase({ forEachTest: true })

const FIRST = { RSVP: "", Days: "", Workshop: "Maps", "Main course": "Beef", Guests: "", "Dietary needs": "" }

/** A list in which Ann's row has these cells. Each has a newcomer, so that there is always something to import. */
let newcomers = 0
const listWith = (cells = {}) =>
  [
    `Name,Email,${Object.keys(FIRST)}`,
    `Ann Young,ann@example.org,${Object.values({ ...FIRST, ...cells })}`,
    "Tom Reed,tom@example.org,Yes,,Coins,Salmon,,",
    "Eve Hill,eve@example.org,No,,Maps,Risotto,,",
    `${["Ida Moss", "Liam Hart", "Noor Khan", "Owen Bell", "Rosa Diaz"][newcomers++ % 5]},,Yes,,Maps,Beef,,`,
  ].join("\n")

async function invited(cells = {}) {
  const forum = await conference()
  await forum.addProgramme()
  accepted(await forum.addPeople(listWith(cells)))
  await forum.publish()
  await forum.openForm()
  const id = await forum.idOf("Ann Young")
  return {
    ...forum,
    id,
    ann: async () => ({
      ...(await forum.table())["Ann Young"],
      ...(await db().participation.findUnique({ where: { id }, select: { diet: true } })),
    }),
    importList: async (changed, answers) => accepted(await forum.addPeople(listWith(changed), answers)),
    staying: async (changed) =>
      (await forum.preview(listWith(changed))).tables[0].rows[0].problems?.filter(({ code }) => /stays/.test(code)),
  }
}

const OWN = { answers: { Workshop: "Maps", "Main course": "Beef" } }
const decline = ({ answer }) => answer("Ann Young", { reply: "DECLINED" })
const apologise = async ({ delegateOf }) =>
  editPlan(askLeave)(await delegateOf("Ann Young"), { scope: { part: "event" }, reason: "" }, 1, NOW)
const answering = (given) => (forum) => forum.answer("Ann Young", { ...OWN, ...given })
const cell = (column, value) => (forum) => forum.setCell("Ann Young", column, value)

/** What the first list says, what is entered next, by whom, and what the second list says. */
const CASES = {
  "a no on the form": [{}, decline, "PERSON", { RSVP: "Yes" }],
  "a no on the form, against the same list": [{ RSVP: "Yes" }, decline, "PERSON", { RSVP: "Yes" }],
  apologies: [{}, apologise, "PERSON", { RSVP: "Yes" }],
  "a yes that repeats the list's": [{ RSVP: "Yes" }, answering({}), "PERSON", { RSVP: "No" }],
  "a withdrawn reply": [{ RSVP: "No" }, cell("reply", []), "ORGANISER", { RSVP: "Yes" }],
  days: [{}, answering({ days: [THURSDAY] }), "PERSON", { Days: FRIDAY }],
  "a session, against an emptied cell": [{}, cell("Workshop", "Coins"), "ORGANISER", { Workshop: "" }],
  "a withdrawn dish": [{}, cell("Main course", []), "ORGANISER", { "Main course": "Salmon" }],
  "a guest": [{}, cell("guests", "Sam Young"), "ORGANISER", { Guests: "Kit Young" }],
  "a partner": [{}, cell("partner", "Tom Reed"), "ORGANISER", { Guests: "Eve Hill" }],
  "a diet that repeats the list's": [
    { "Dietary needs": "No nuts" },
    answering({ diet: "No nuts" }),
    "PERSON",
    { "Dietary needs": "" },
  ],
}

test.each(Object.entries(CASES))("a list keeps %s, says why, and replaces it only when told to", async (_, row) => {
  const [first, enter, source, second] = row
  const forum = await invited(first)
  accepted(await enter(forum))
  const entered = await forum.ann()
  expect(await forum.staying(second)).toMatchObject([{ severity: "warning", data: { source } }])
  await forum.importList(second)
  expect(await forum.ann()).toEqual(entered)
  await forum.importList(second)
  expect(await forum.ann()).toEqual(entered)
  await forum.importList(second, FILE_COUNTS)
  expect(await forum.ann()).not.toEqual(entered)
  expect((await forum.staying(second)) ?? []).toEqual([])
})

test("an old list does not overrule an answer that an export has repeated since", async () => {
  const forum = await invited({ RSVP: "Yes" })
  accepted(await decline(forum))
  await forum.importList({ RSVP: "No" })
  await forum.importList({ RSVP: "Yes" })
  expect((await forum.ann()).Reply).toBe("Declined")
})

test("a list changes what a list gave, and cells that were always empty erase nothing", { tags: "ci" }, async () => {
  const forum = await invited()
  await forum.importList({ Workshop: "Coins" })
  expect((await forum.ann()).Workshop).toBe("Coins")
  accepted(await forum.answer("Ann Young", { ...OWN, days: [THURSDAY], diet: "No nuts", guests: [] }))
  const entered = await forum.ann()
  await forum.importList({}, FILE_COUNTS)
  expect(await forum.ann()).toEqual(entered)
})

test("a day that a list drops does not take a session that was entered by hand", async () => {
  const forum = await invited()
  accepted(await forum.setCell("Ann Young", "Workshop", "Coins"))
  await forum.importList({ Days: FRIDAY })
  expect(await forum.schedule("Ann Young")).toEqual(["Coins", "Closing plenary"])
})

test("each answer stores who gave it and when, and undo puts that back", async () => {
  const { id, actor, eventId, setCell, undo, answer } = await invited({ RSVP: "Yes", "Dietary needs": "Vegan" })
  const origins = async () => {
    const rows = await db().answerOrigin.findMany({ where: { participationId: id }, include: { question: true } })
    return rows.map(({ part, question, source }) => `${part ?? question.label} ${source}`).sort()
  }
  const imported = ["Main course FILE", "Workshop FILE", "diet FILE", "reply FILE"]
  expect(await origins()).toEqual(imported)
  accepted(await setCell("Ann Young", "Workshop", "Coins"))
  expect(await origins()).toContain("Workshop ORGANISER")
  accepted(await undo())
  accepted(await updateParticipant(actor, { eventId, id, patch: { diet: "Halal" } }))
  expect(await origins()).toContain("diet ORGANISER")
  accepted(await undo())
  expect(await origins()).toEqual(imported)
  accepted(await answer("Ann Young", { reply: "DECLINED" }))
  expect(await db().answerOrigin.findMany({ where: { source: "PERSON" } })).toMatchObject([
    { part: "reply", givenAt: NOW },
  ])
})
