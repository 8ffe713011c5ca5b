import { afterAll, expect, test } from "vitest"
import { closeDb } from "@/lib/platform/db"
import { migrate } from "@/lib/platform/migrate"
import { grantToProgram } from "@/lib/platform/postgres/grants"
import { seatEverybody } from "@/lib/seating/store/seat-everybody"
import { saveRotaShiftInput } from "@/lib/session/shifts/schema"
import { addHolder } from "@/lib/session/shifts/store/holders"
import { saveShift, sendRota } from "@/lib/session/shifts/store/shifts"
import { unlistedId } from "@/lib/session/tasks/schema/choices"
import { IN_LONDON } from "@/tests/journeys/steps/english-demo"
import { lookAt, seeText } from "@/tests/journeys/steps/look"
import { conference, NOW, THURSDAY } from "@/tests/store/core/guest-list/conference"
import { accepted } from "@/tests/store/workflows/publishing/flow"
import { openPage, PHONE, useBrowser } from "@/tests/support/browser"
import { makeDatabase } from "@/tests/support/clone"

const PEOPLE = `Name,Company,Workshop,Main course
Ann Young,,Maps,Beef
Tom Reed,,Coins,Fish
Harlow Bank guest 1,Harlow Bank,,
Harlow Bank guest 2,Harlow Bank,,`

let forum: Awaited<ReturnType<typeof conference>>

useBrowser({
  clock: `${THURSDAY}T09:10:00Z`,
  database: async () => {
    const empty = await makeDatabase(null)
    await migrate(empty.url)
    await grantToProgram(empty.url, empty.programUrl)
    process.env.DATABASE_URL = empty.url
    forum = await conference()
    const { actor, eventId } = forum
    await forum.addProgramme()
    accepted(await forum.addPeople(PEOPLE))
    accepted(await seatEverybody(actor, { eventId }))
    await forum.publish()
    const hours = { from: `${THURSDAY}T09:00`, to: `${THURSDAY}T12:00` }
    const shift = saveRotaShiftInput.parse({ eventId, post: "Front desk", needed: 1, opensDesk: true, ...hours })
    const [shiftId] = accepted(await saveShift(actor, shift, NOW)).ids
    const personId = unlistedId("new", "Uma Vale")
    accepted(await addHolder(actor, { eventId, shiftId, personId, fromShiftId: null }, NOW))
    accepted(await sendRota(actor, { eventId }, NOW))
    return empty
  },
})
afterAll(closeDb)

async function phoneOf(name: string) {
  const phone = await openPage({ ...IN_LONDON, viewport: PHONE })
  await phone.goto(`/p/${await forum.linkOf(name)}`)
  return phone
}

test("a helper checks in an attendee and adds a walk-in, by keyboard", async () => {
  const phone = await phoneOf("Uma Vale")
  await phone.getByRole("link", { name: "Open the front desk" }).press("Enter")
  await phone.locator("[name=q]:focus").waitFor()
  await phone.keyboard.type("young")
  await phone.keyboard.press("Enter")
  await seeText(phone, /Dinner · Refectory: Table 1/)
  await phone.getByRole("button", { name: "Check in", exact: true }).press("Enter")
  await phone.getByRole("heading", { name: /^Ann Young Here since/ }).waitFor()

  await phone.getByText("Add a walk-in").press("Enter")
  await phone.getByRole("textbox", { name: "Name", exact: true }).fill("Ida Moss")
  await phone.getByLabel("Workshop").selectOption("Coins")
  await lookAt(phone, "helper-desk")
  await phone.getByRole("button", { name: "Add and check in" }).press("Enter")
  await phone.getByRole("heading", { name: /^Ida Moss Here since/ }).waitFor()
  expect(await forum.table()).toMatchObject({
    "Ann Young": { "Checked in": "Thu 14 Jan" },
    "Ida Moss": { "Checked in": "Thu 14 Jan", Workshop: "Coins" },
  })
})

test("a sponsor names a guest with their dish, and keeps the other place open", async () => {
  const phone = await phoneOf("Harlow Bank")
  const place = phone.getByRole("group", { name: "Place 1" })
  await place.getByLabel(/^Name/).fill("Noah Park")
  await place.getByLabel("Main course").selectOption("Fish")
  await lookAt(phone, "sponsor-places")
  await place.getByLabel(/^Name/).press("Enter")
  await seeText(phone, "1 place still needs a name.")
  await phone.getByRole("option", { name: "Fish (ordered)" }).waitFor({ state: "attached" })
  await lookAt(phone, "sponsor-named")
  expect((await forum.table())["Noah Park"]).toMatchObject({ "Main course": "Fish" })
})
