import { troublePaperAsk } from "@/lib/day/incidents/schema"
import { printTrouble } from "@/lib/day/incidents/store/papers"
import { paperRoute } from "../answer"
export const GET = paperRoute(troublePaperAsk, printTrouble)
