import { runAside } from "@/lib/platform/aside"
import { taskPaperInput } from "@/lib/session/tasks/schema"
import { printTasks } from "@/lib/session/tasks/store/papers"
import { paperRoute } from "../answer"

export const GET = paperRoute(taskPaperInput, runAside("lib/session/tasks/store/papers", { printTasks }))
