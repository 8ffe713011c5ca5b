import { mealPaperInput } from "@/lib/logistics/meals/schema/inputs"
import { printMeals } from "@/lib/logistics/meals/store/paper"
import { paperRoute } from "../answer"

export const GET = paperRoute(mealPaperInput, printMeals)
