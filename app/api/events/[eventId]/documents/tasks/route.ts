import { runAside } from "@/lib/platform/aside"
import { taskPaperAsk } from "@/lib/tasks/schema"
import { printTasks } from "@/lib/tasks/store/papers"
import { paperRoute } from "../answer"

export const GET = paperRoute(taskPaperAsk, runAside("lib/tasks/store/papers", { printTasks }))
