import { runAside } from "@/lib/platform/aside"
import { shiftPaperInput } from "@/lib/session/shifts/schema"
import { printShifts } from "@/lib/session/shifts/store/papers"
import { paperRoute } from "../answer"

export const GET = paperRoute(shiftPaperInput, runAside("lib/session/shifts/store/papers", { printShifts }))
