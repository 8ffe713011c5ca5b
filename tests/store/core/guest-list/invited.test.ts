// @module-tag long
import { expect, test } from "vitest"
import { FORMS } from "@/app/p/[link]/forms/forms"
import { personalUnitPage } from "@/app/p/[link]/unit/personal-link"
import { replyCountsFor } from "@/lib/core/guest-list/queries/table"
import { replyCountText } from "@/lib/core/guest-list/rules/totals"
import { invitePeople } from "@/lib/core/guest-list/store/form"
import { db } from "@/lib/platform/db"
import { wordsFor } from "@/lib/platform/messages"
import { loadDiners } from "@/lib/session/documents/queries/diners"
import { editPlan } from "@/lib/workflows/editing/store/edit-plan"
import { accepted } from "@/tests/store/workflows/publishing/flow"
import { withMailAndClock } from "@/tests/store/workflows/registration/visitor"
import { freshDatabase } from "@/tests/support/database"
import { conference, NOW } from "./conference"

freshDatabase({ forEachTest: true })
withMailAndClock()

test("the first version invites only those who have had no invitation", async () => {
  const { actor, eventId, addProgramme, addPeople, openForm, publish } = await conference()
  await addProgramme()
  accepted(await addPeople("Name,Email\nAl Orr,al@example.org"))
  await openForm()
  accepted(await invitePeople(actor, { eventId, body: "Do come.", toAll: false }, NOW))
  accepted(await addPeople("Name,Email\nBo Kew,bo@example.org"))
  await publish()
  const mails = await db().outboxMessage.findMany({ where: { kind: "notice" } })
  expect(Object.fromEntries(mails.map(({ payload }) => [payload.to, payload.subject]))).toEqual({
    "al@example.org": "Your schedule: Forum",
    "bo@example.org": "Invitation: Forum",
  })
})

test.each([
  ["all have chosen a dish", "Fish", 3],
  ["only some have", "", 0],
])("a list in which %s counts as coming only if it is complete", async (_, dish, coming) => {
  const { addPeople, table } = await conference()
  accepted(await addPeople(`Name,Main course\nAl Orr,Beef\nBo Kew,Fish\nCy Fox,${dish}`))
  expect(Object.values(await table()).filter(({ Reply }) => Reply === "Coming")).toHaveLength(coming)
})

test("a sponsor's link orders dishes and states diets for its places, and a new holder begins without them", async () => {
  const { eventId, addProgramme, addPeople, linkOf, delegateOf, byIds } = await conference()
  await addProgramme()
  const rows = ["Al Orr,,Beef", "Bo Kew,,Fish", ...[1, 2, 3].map((nth) => `Harlow Bank guest ${nth},Harlow Bank,`)]
  accepted(await addPeople(["Name,Company,Main course", ...rows].join("\n")))
  const link = await linkOf("Harlow Bank")
  const sponsor = await delegateOf("Harlow Bank")
  const places = await db().participation.findMany({ where: { forUnit: "Harlow Bank" }, orderBy: { id: "asc" } })
  const [first, second] = places.map(({ id }) => id).filter((id) => id !== sponsor.participationId)
  const [[question, [fish]]] = Object.entries(await byIds({ "Main course": "Fish" }))
  const page = async () => (await personalUnitPage(link, new Request(`http://localhost/p/${link}/unit`))).text()
  const post = (fields) => editPlan(FORMS.get("unit-places"))(sponsor, fields)
  const catered = async (id) => {
    const { id: dinnerId } = await db().meeting.findFirstOrThrow({ where: { title: "Dinner" } })
    const { meal, diet } = (await loadDiners(eventId, dinnerId)).find((person) => person.id === id)
    return [meal, diet]
  }
  expect(await page()).toContain(`name="dish.${first}.${question}"`)
  const order = { [`dish.${first}.${question}`]: fish, [`dish.${second}.${question}`]: fish }
  accepted(await post({ ...order, [`text.${first}`]: "Ida Moss", [`diet.${first}`]: "No walnuts" }))
  expect([await catered(first), await catered(second)]).toEqual([
    ["Fish", "No walnuts"],
    ["Fish", ""],
  ])
  expect(await page()).not.toContain("walnuts")
  expect((await post({ [`dish.${second}.${question}`]: eventId })).ok).toBe(false)
  accepted(await post({ [`was.${first}`]: "Ida Moss", [`text.${first}`]: "Tom Reed" }))
  expect(await catered(first)).toEqual([undefined, ""])
})

test("People and Notices count the same replies in the same words, also of those who get no notice", async () => {
  const { actor, eventId, addProgramme, addPeople, setCell, publish, list } = await conference()
  await addProgramme()
  accepted(
    await addPeople("Name,Email,RSVP\nAl Orr,al@example.org,Yes\nBo Kew,bo@example.org,No\nCy Fox,cy@example.org,"),
  )
  accepted(await setCell("Al Orr", "guests", "Sam Orr"))
  await publish()
  const inWords = (counts) => counts.map((count) => replyCountText(count, wordsFor("en", "guestList")))
  for (const counts of [(await list()).replies, await replyCountsFor(actor, eventId)])
    expect(inWords(counts)).toEqual(["Coming 2", "Declined 1", "No reply 1"])
})
