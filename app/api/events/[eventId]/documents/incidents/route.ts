import { troublePaperAsk } from "@/lib/incidents/schema"
import { printTrouble } from "@/lib/incidents/store/papers"
import { paperRoute } from "../answer"
export const GET = paperRoute(troublePaperAsk, printTrouble)
