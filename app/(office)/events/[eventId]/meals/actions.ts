"use server"
import { refresh } from "next/cache"
import {
  dietInput,
  fitMealsInput,
  mealChoiceInput,
  oneSittingInput,
  orderMealInput,
  planMealsInput,
  saveSittingInput,
  servedInput,
} from "@/lib/logistics/meals/schema/inputs"
import { enterServed, orderMeal } from "@/lib/logistics/meals/store/orders"
import { chooseMeals, enterDiet } from "@/lib/logistics/meals/store/people"
import { fitMeals, planMeals, removeSitting, saveSitting } from "@/lib/logistics/meals/store/sittings"
import { timedAction } from "@/lib/platform/action"
import { editPlan } from "@/lib/workflows/editing/store/edit-plan"

export const planMealsAction = timedAction("meal.plan", planMealsInput, planMeals, refresh)
export const fitMealsAction = timedAction("meal.fit", fitMealsInput, fitMeals, refresh)
export const saveSittingAction = timedAction("meal.save", saveSittingInput, saveSitting, refresh)
export const removeSittingAction = timedAction("meal.delete", oneSittingInput, removeSitting, refresh)
export const orderMealAction = timedAction("meal.order_meal", orderMealInput, orderMeal, refresh)
export const servedAction = timedAction("meal.serve", servedInput, enterServed, refresh)
export const mealChoiceAction = timedAction("meal.choose", mealChoiceInput, chooseMeals, refresh)
export const dietAction = timedAction("meal.diet", dietInput, editPlan(enterDiet), refresh)
