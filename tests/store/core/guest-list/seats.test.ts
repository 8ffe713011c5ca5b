// @module-tag long
import { expect, test } from "vitest"
import { db } from "@/lib/platform/db"
import { unseatedMeetings } from "@/lib/seating/queries/unseated"
import { seatEverybody } from "@/lib/seating/store/seat-everybody"
import { accepted } from "@/tests/store/workflows/publishing/flow"
import { freshDatabase } from "@/tests/support/database"
import { conference } from "./conference"

freshDatabase({ forEachTest: true })

const nameOf = (at) => `Pat ${String.fromCharCode(65 + (at % 26), 97 + Math.floor(at / 26))}son`

test("each party dines at one table, also when it joins a seated dinner", async () => {
  const { actor, eventId, addProgramme, addPeople, setCell, list } = await conference()
  await addProgramme()
  const rows = Array.from(
    { length: 60 },
    (_, at) =>
      `${nameOf(at)},p${at}@example.org,${at === 0 ? "No" : "Yes"},${at % 3 ? "" : `Kim Zed${nameOf(at).slice(4, 6).toLowerCase()}`}`,
  )
  accepted(await addPeople(`Name,Email,Dinner,Plus one\n${rows.join("\n")}`))
  accepted(await setCell(nameOf(1), "reply", "DECLINED"))
  expect((await unseatedMeetings(eventId)).find(({ meeting }) => meeting.title === "Dinner").attending).toBe(77)
  accepted(await seatEverybody(actor, { eventId }))
  accepted(await setCell(nameOf(0), "Dinner", "yes"))
  const { id } = await db().seatingPlan.findFirstOrThrow({ where: { meeting: { title: "Dinner" } } })
  const people = (await list()).rows
  const tableOf = (who) => people.find((row) => row.id === who).cells[id].text.split(",")[0]
  const guests = people.filter(({ guestOfId }) => guestOfId)
  expect(guests).toHaveLength(20)
  expect(guests.map((guest) => tableOf(guest.id))).toEqual(guests.map(({ guestOfId }) => tableOf(guestOfId)))
})
