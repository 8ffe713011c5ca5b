import { absencePaperInput } from "@/lib/day/absence-rules/schema/inputs"
import { printAbsences } from "@/lib/day/absence-rules/store/papers"
import { runAside } from "@/lib/platform/aside"
import { paperRoute } from "../answer"

export const GET = paperRoute(absencePaperInput, runAside("lib/day/absence-rules/store/papers", { printAbsences }))
