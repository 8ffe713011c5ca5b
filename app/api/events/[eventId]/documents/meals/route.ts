import { mealPaperAsk } from "@/lib/meals/schema/asks"
import { printMeals } from "@/lib/meals/store/paper"
import { paperRoute } from "../answer"

export const GET = paperRoute(mealPaperAsk, printMeals)
