import { visitPaperAsk } from "@/lib/logistics/visits/schema/asks"
import { printVisit } from "@/lib/logistics/visits/store/papers"
import { paperRoute } from "../answer"

export const GET = paperRoute(visitPaperAsk, printVisit)
