import { unitPaperAsk } from "@/lib/units/schema"
import { printReceipt } from "@/lib/units/store/replies"
import { paperRoute } from "../answer"
export const GET = paperRoute(unitPaperAsk, printReceipt)
