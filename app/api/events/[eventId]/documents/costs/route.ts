import { costPaperAsk } from "@/lib/logistics/costs/schema/asks"
import { printCosts } from "@/lib/logistics/costs/store/papers"
import { paperRoute } from "../answer"

export const GET = paperRoute(costPaperAsk, printCosts)
