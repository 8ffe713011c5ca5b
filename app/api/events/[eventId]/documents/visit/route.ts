import { visitPaperAsk } from "@/lib/visits/schema/asks"
import { printVisit } from "@/lib/visits/store/papers"
import { paperRoute } from "../answer"

export const GET = paperRoute(visitPaperAsk, printVisit)
