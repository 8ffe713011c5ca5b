import { runAside } from "@/lib/platform/aside"
import { printTasksWithDuties } from "@/lib/session/shifts/store/papers"
import { taskPaperInput } from "@/lib/session/tasks/schema"
import { paperRoute } from "../answer"

export const GET = paperRoute(taskPaperInput, runAside("lib/session/shifts/store/papers", { printTasksWithDuties }))
