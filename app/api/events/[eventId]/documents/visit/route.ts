import { visitPaperInput } from "@/lib/logistics/visits/schema/inputs"
import { printVisit } from "@/lib/logistics/visits/store/papers"
import { paperRoute } from "../answer"

export const GET = paperRoute(visitPaperInput, printVisit)
