import { expect, it } from "vitest"
import { mealMarks } from "@/lib/core/guest-list/rules/meal-marks"

it.each([
  [["Beef", "Salmon", "risotto", "Beef"], { Beef: "B", Salmon: "S", risotto: "R" }],
  [["Vegan", "Vegetarian", "Beef"], { Vegan: "Vg", Vegetarian: "Vt", Beef: "B" }],
  [["Soup + Beef", "Pâté + Beef"], { "Soup + Beef": "S+B", "Pâté + Beef": "P+B" }],
  [["牛肉", "牛腩", "鱼"], { 牛肉: "牛肉", 牛腩: "牛腩", 鱼: "鱼" }],
])("%j get marks that tell them apart", (dishes, marks) => {
  expect(Object.fromEntries(mealMarks(dishes))).toEqual(marks)
})
