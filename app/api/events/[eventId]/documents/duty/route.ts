import { dutyPaperInput } from "@/lib/day/duty/schema"
import { printDuty } from "@/lib/day/duty/store/paper"
import { paperRoute } from "../answer"
export const GET = paperRoute(dutyPaperInput, printDuty)
