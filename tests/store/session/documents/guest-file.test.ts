// @module-tag long
import { expect, test } from "vitest"
import { writtenBy } from "@/lib/core/imports/schema/preview"
import { setSortAs } from "@/lib/core/people/store/name-order"
import { db } from "@/lib/platform/db"
import { seatEverybody } from "@/lib/seating/store/seat-everybody"
import { documentInput } from "@/lib/session/documents/schema"
import { printCateringList } from "@/lib/session/documents/store/catering"
import { printDocument } from "@/lib/session/documents/store/print"
import { conference, NOW } from "@/tests/store/core/guest-list/conference"
import { accepted } from "@/tests/store/workflows/publishing/flow"
import { freshDatabase } from "@/tests/support/database"
import { expectFileAgrees } from "@/tests/support/file-agrees"
import { textOf } from "@/tests/support/pdf-text"

freshDatabase({ forEachTest: true })

const LIST = `Title,First name,Last name,Table,Meal,Dietary
Lady,Margaret,Young,1,Vegetarian,
Mr,José María,García Álvarez,1,Beef,
Dr,Zoë,Hill,1,Vegetarian,Nut allergy
The Rt Hon,Ben,Moss,2,Beef,
Finance Director,Ida,Reed,2,Beef,`
const when = { now: NOW, locale: "en" } as const

async function read(printed): Promise<string> {
  const pages = await textOf(accepted(await printed).bytes)
  return pages.flatMap(({ boxes }) => boxes.map(({ text }) => text.replace(/\s/g, ""))).join("")
}

async function gala() {
  const made = await conference()
  const { actor, eventId } = made
  await made.addProgramme()
  accepted(await made.addPeople(LIST))
  const { id: meeting } = await db().meeting.findFirstOrThrow({ where: { title: "Dinner" } })
  accepted(await seatEverybody(actor, { eventId, meetingId: meeting }))
  await made.publish()
  return {
    ...made,
    print: (asked) => read(printDocument(actor, eventId, documentInput.parse({ meeting, ...asked }), when)),
    catering: () => read(printCateringList(actor, { eventId, meeting, version: "latest", format: "pdf" }, when)),
  }
}

test("a file's honorifics and surnames reach the stationery, and its job titles do not", async () => {
  const { print, preview } = await gala()
  const poster = await print({ kind: "poster" })
  expect(poster).toMatch(/GMrJoséMaríaGarcíaÁlvarez.*DrZoëHill.*TheRtHonBenMoss.*RIdaReed.*LadyMargaretYoung/)
  expect(await print({ kind: "table-cards" })).toContain("LadyMargaretYoung")
  expect(await print({ kind: "name-cards", cards: "flat" })).toContain("DrZoëHill")
  expect(await print({ kind: "poster", titles: "none" })).not.toContain("Lady")
  expect(writtenBy(await preview(LIST))).toBe(0)
})

test("a dish is no dietary need, and the caterer's list says what is newer than its version", async () => {
  const { print, catering, addPeople } = await gala()
  // One mark on a card, and one in the key.
  expect((await print({ kind: "name-cards", cards: "flat", marks: "meals" })).match(/\*/g)).toHaveLength(2)
  const list = await catering()
  const needs = list.slice(list.indexOf("Dietaryandaccessneeds"), list.indexOf("Mealsbyseat"))
  expect(needs).toMatch(/ZoëHillVegetarianNutallergy$/)
  expect(needs).not.toContain("Young")
  expect(list).toContain("Version1seats,currentneeds")
  accepted(await addPeople("First name,Last name\nTom,Late"))
  expect(await catering()).toContain("Version1withlaterchanges")
})

test("an import keeps the spelling that the office has chosen for sorting", async () => {
  const { actor, eventId, addPeople, event, idOf } = await conference()
  accepted(await addPeople(LIST))
  const participationId = await idOf("José María García Álvarez")
  expect((await event()).settings.sortAs).toEqual({ [participationId]: "García Álvarez, José María" })
  accepted(await setSortAs(actor, { eventId, participationId, spelling: "Álvarez, José" }))
  accepted(await addPeople(LIST.replace("Lady", "Dame")))
  expect((await event()).settings.sortAs).toEqual({ [participationId]: "Álvarez, José" })
})

test("the file of an event whose caterer's list was printed can be read", async () => {
  const { eventId, catering } = await gala()
  await catering()
  await expectFileAgrees(eventId)
})
