import { runPaperAsk } from "@/lib/run-sheet/schema"
import { printRunSheet } from "@/lib/run-sheet/store/papers"
import { paperRoute } from "../answer"
export const GET = paperRoute(runPaperAsk, printRunSheet)
