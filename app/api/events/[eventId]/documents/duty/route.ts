import { dutyPaperAsk } from "@/lib/duty/schema"
import { printDuty } from "@/lib/duty/store/paper"
import { paperRoute } from "../answer"
export const GET = paperRoute(dutyPaperAsk, printDuty)
