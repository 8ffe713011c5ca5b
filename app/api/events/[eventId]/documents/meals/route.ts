import { mealPaperAsk } from "@/lib/logistics/meals/schema/asks"
import { printMeals } from "@/lib/logistics/meals/store/paper"
import { paperRoute } from "../answer"

export const GET = paperRoute(mealPaperAsk, printMeals)
