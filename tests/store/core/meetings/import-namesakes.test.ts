import { expect, test } from "vitest"
import { meetingPlansOf } from "@/lib/core/meetings/queries/plan"
import { db } from "@/lib/platform/db"
import { accepted } from "@/tests/store/workflows/publishing/flow"
import { freshDatabase } from "@/tests/support/database"
import { seenSchedule, takeSchedule } from "@/tests/support/imports/schedule"
import { deputy, event } from "./stage"

freshDatabase()

test.each([
  ["schedule.csv", ["Date,Start,End,Title,Speaker", "2027-01-12,09:00,10:00,Soil,Ann Lee"]],
  [
    "schedule.ics",
    [
      "BEGIN:VCALENDAR",
      "VERSION:2.0",
      "BEGIN:VEVENT",
      "UID:soil",
      "DTSTART:20270112T010000Z",
      "DTEND:20270112T020000Z",
      "SUMMARY:Soil",
      "ATTENDEE;ROLE=CHAIR;CN=Ann Lee:mailto:ann@example.org",
      "END:VEVENT",
      "END:VCALENDAR",
    ],
  ],
])("%s asks once which namesake leads a session", async (name, lines) => {
  const { eventId, actor } = await event()
  const people = [await deputy(eventId), await deputy(eventId)]
  for (const { personId } of people) await db().person.update({ where: { id: personId }, data: { name: "Ann Lee" } })
  const file = { name, bytes: Buffer.from(lines.join("\r\n")) }
  const { questions, rows } = await seenSchedule(actor, eventId, file)
  expect(rows).toMatchObject([{ status: "waiting" }])
  const { key } = questions.find(({ code }) => code === "namesake")
  accepted(await takeSchedule(actor, eventId, file, { [key]: people[1].id }))
  const role = name.endsWith(".csv") ? "SPEAK" : "CHAIR"
  expect(await meetingPlansOf(eventId)).toMatchObject([{ scopes: [{ role, participationId: people[1].id }] }])
  expect((await seenSchedule(actor, eventId, file)).rows).toMatchObject([{ status: "unchanged" }])
})
