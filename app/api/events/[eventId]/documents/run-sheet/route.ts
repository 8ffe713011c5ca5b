import { runPaperInput } from "@/lib/day/run-sheet/schema"
import { printRunSheet } from "@/lib/day/run-sheet/store/papers"
import { paperRoute } from "../answer"
export const GET = paperRoute(runPaperInput, printRunSheet)
