import { expect, test } from "vitest"
import type { ReminderSource } from "@/lib/core/contracts/reminders"
import { db } from "@/lib/platform/db"
import { allJobs } from "@/lib/workflows/jobs/store"
import { reminderInput } from "@/lib/workflows/mailings/schema"
import { saveReminder } from "@/lib/workflows/mailings/store/reminders"
import { REMINDERS } from "@/lib/workflows/nouns/answers/reminders"
import { sendReminders } from "@/lib/workflows/reminders/store"
import { NOW } from "@/tests/store/core/guest-list/conference"
import { answeredForum } from "@/tests/store/workflows/mailings/forum"
import { accepted } from "@/tests/store/workflows/publishing/flow"
import { withMailAndClock } from "@/tests/store/workflows/registration/visitor"
import { freshDatabase } from "@/tests/support/database"

freshDatabase({ forEachTest: true })
withMailAndClock()

const DUE = new Date("2027-01-13T10:00Z")
const countSent = () => db().outboxMessage.count({ where: { kind: "upcoming" } })

async function schedule(): Promise<void> {
  const { actor, eventId } = await answeredForum(NOW)
  const fields = { eventId, audience: "COMING", isPerPerson: false, daysBefore: 1, minute: 600 }
  accepted(await saveReminder(actor, reminderInput.parse(fields), NOW))
}

test("the server's job sends a due reminder once, with one audit row", async () => {
  await schedule()
  const { run } = allJobs().find(({ name }) => name === "reminders")
  await Promise.all([run(DUE), run(DUE)])
  await run(DUE)
  expect([await countSent(), await db().auditEntry.count({ where: { action: "reminder.send" } })]).toEqual([2, 1])
})

test("a fault in one module is rolled back and reported, and the others send", async () => {
  await schedule()
  const broken: ReminderSource = {
    everyMinutes: 1,
    due: async ({ tx, now }) => [
      { mark: () => tx.scheduledReminder.updateMany({ data: { finishedAt: now } }) },
      { mark: () => Promise.reject(new Error("broken")) },
    ],
  }
  await expect(sendReminders([broken, REMINDERS.mailings], DUE)).rejects.toThrow("broken")
  expect(await countSent()).toBe(2)
})
