"use server"
import { refresh } from "next/cache"
import {
  dietAsk,
  mealChoiceAsk,
  oneSittingAsk,
  orderMealAsk,
  planMealsAsk,
  saveSittingAsk,
  servedAsk,
} from "@/lib/logistics/meals/schema/asks"
import { enterServed, orderMeal } from "@/lib/logistics/meals/store/orders"
import { chooseMeals, enterDiet } from "@/lib/logistics/meals/store/people"
import { planMeals, removeSitting, saveSitting } from "@/lib/logistics/meals/store/sittings"
import { timedAction } from "@/lib/platform/action"

export const planMealsAction = timedAction("meal.plan", planMealsAsk, planMeals, refresh)
export const saveSittingAction = timedAction("meal.save", saveSittingAsk, saveSitting, refresh)
export const removeSittingAction = timedAction("meal.delete", oneSittingAsk, removeSitting, refresh)
export const orderMealAction = timedAction("meal.order_meal", orderMealAsk, orderMeal, refresh)
export const servedAction = timedAction("meal.serve", servedAsk, enterServed, refresh)
export const mealChoiceAction = timedAction("meal.choose", mealChoiceAsk, chooseMeals, refresh)
export const dietAction = timedAction("meal.diet", dietAsk, enterDiet, refresh)
