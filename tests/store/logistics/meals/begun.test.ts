// @module-tag long
import { randomUUID } from "node:crypto"
import { expect, test } from "vitest"
import { WHOLE_EVENT } from "@/lib/core/presence/rules/scope"
import { answerFields } from "@/lib/core/presence/schema"
import { recordAbsence } from "@/lib/core/presence/store/record"
import { mealsFor } from "@/lib/logistics/meals/queries/meals"
import { planMealsInput } from "@/lib/logistics/meals/schema/inputs"
import { planMeals } from "@/lib/logistics/meals/store/sittings"
import { db, inTransaction } from "@/lib/platform/db"
import { accepted, NOW } from "@/tests/store/workflows/publishing/flow"
import { at, smallSession } from "@/tests/store/workflows/publishing/session"
import { freshDatabase } from "@/tests/support/database"

freshDatabase()

const DAY = "2027-01-13"

test.each(["11:15", "06:00"])("leave asked for at %s and approved at 11:15 leaves breakfast alone", async (asked) => {
  const { eventId, organiser, people } = await smallSession(randomUUID())
  const meal = { wanted: true, price: "40", audience: "everybody" }
  const meals = [
    { ...meal, name: "早餐", from: "07:00", to: "08:00" },
    { ...meal, name: "午餐", from: "12:00", to: "13:00" },
  ]
  const plan = planMealsInput.parse({ eventId, firstDay: DAY, lastDay: DAY, place: "食堂", waveSize: 3, meals })
  accepted(await planMeals(organiser, plan, NOW))
  const now = at(DAY, "11:15")
  const fields = answerFields.parse({ answer: "LEAVE", reason: "住院" })
  const leave = { eventId, participationId: people.王伟, scope: WHOLE_EVENT, fields }
  const { presenceId } = accepted(
    await inTransaction((tx) =>
      recordAbsence(tx, organiser, { ...leave, approvedBy: "主任", needsApprover: false }, now),
    ),
  )
  await db().presence.update({ where: { id: presenceId }, data: { saidAt: at(DAY, asked) } })
  expect((await mealsFor(organiser, eventId, now)).sittings.map(({ planned }) => planned.total)).toEqual([5, 4])
})
