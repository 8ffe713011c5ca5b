import { unitPaperInput } from "@/lib/session/unit-receipts/schema"
import { printReceipt } from "@/lib/session/unit-receipts/store/replies"
import { paperRoute } from "../answer"
export const GET = paperRoute(unitPaperInput, printReceipt)
