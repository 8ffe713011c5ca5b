import { costPaperInput } from "@/lib/logistics/costs/schema/inputs"
import { printCosts } from "@/lib/logistics/costs/store/papers"
import { paperRoute } from "../answer"

export const GET = paperRoute(costPaperInput, printCosts)
