import { costPaperAsk } from "@/lib/costs/schema/asks"
import { printCosts } from "@/lib/costs/store/papers"
import { paperRoute } from "../answer"

export const GET = paperRoute(costPaperAsk, printCosts)
