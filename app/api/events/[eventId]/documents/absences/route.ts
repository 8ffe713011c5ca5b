import { absencePaperAsk } from "@/lib/day/absence-rules/schema/asks"
import { printAbsences } from "@/lib/day/absence-rules/store/papers"
import { runAside } from "@/lib/platform/aside"
import { paperRoute } from "../answer"

export const GET = paperRoute(absencePaperAsk, runAside("lib/day/absence-rules/store/papers", { printAbsences }))
