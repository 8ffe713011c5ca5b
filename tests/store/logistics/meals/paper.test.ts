// @module-tag long
import { randomUUID } from "node:crypto"
import { expect, test } from "vitest"
import { mealsFor } from "@/lib/logistics/meals/queries/meals"
import { dietInput, mealPaperInput, planMealsInput } from "@/lib/logistics/meals/schema/inputs"
import { printMeals } from "@/lib/logistics/meals/store/paper"
import { enterDiet } from "@/lib/logistics/meals/store/people"
import { planMeals } from "@/lib/logistics/meals/store/sittings"
import { accepted, NOW } from "@/tests/store/workflows/publishing/flow"
import { smallSession } from "@/tests/store/workflows/publishing/session"
import { freshDatabase } from "@/tests/support/database"
import { textInFile } from "@/tests/support/readers/file-text"

freshDatabase()

test("the kitchen is told to keep halal meals apart only where somebody has one", async () => {
  const { eventId, organiser, people } = await smallSession(randomUUID())
  const meals = [{ wanted: true, price: "40", audience: "everybody", name: "午餐", from: "12:00", to: "13:00" }]
  const days = { firstDay: "2027-01-13", lastDay: "2027-01-13" }
  accepted(
    await planMeals(organiser, planMealsInput.parse({ eventId, ...days, place: "食堂", waveSize: 3, meals }), NOW),
  )
  const input = mealPaperInput.parse({ eventId, sittingId: (await mealsFor(organiser, eventId, NOW)).sittings[0].id })
  const sheet = async () =>
    textInFile(Buffer.from(accepted(await printMeals(organiser, input, { now: NOW, locale: "zh-CN" })).bytes))
  const everybody = dietInput.parse({ eventId, participationIds: Object.values(people), diet: "vegetarian" })
  accepted(await enterDiet(organiser, everybody, NOW))
  expect(await sheet()).not.toContain("单独制作")
  accepted(
    await enterDiet(organiser, dietInput.parse({ eventId, participationIds: [people.王伟], diet: "halal" }), NOW),
  )
  expect(await sheet()).toContain("清真餐单独制作")
})

test("the table of differences has no sum while nothing is entered", async () => {
  const { eventId, organiser } = await smallSession(randomUUID())
  const meals = [{ wanted: true, price: "40", audience: "everybody", name: "午餐", from: "12:00", to: "13:00" }]
  const plan = { eventId, firstDay: "2027-01-13", lastDay: "2027-01-13", place: "食堂", waveSize: 3, meals }
  accepted(await planMeals(organiser, planMealsInput.parse(plan), NOW))
  const input = mealPaperInput.parse({ eventId, paper: "difference" })
  const { bytes } = accepted(await printMeals(organiser, input, { now: NOW, locale: "zh-CN" }))
  expect(await textInFile(Buffer.from(bytes))).not.toContain("合计")
})
