import { absencePaperAsk } from "@/lib/absences/schema/asks"
import { printAbsences } from "@/lib/absences/store/papers"
import { runAside } from "@/lib/platform/aside"
import { paperRoute } from "../answer"

export const GET = paperRoute(absencePaperAsk, runAside("lib/absences/store/papers", { printAbsences }))
