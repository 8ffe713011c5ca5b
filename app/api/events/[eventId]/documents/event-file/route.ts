import { exportEventAsk } from "@/lib/event-file/schema/file"
import { downloadEvent } from "@/lib/event-file/store/export"
import { runAside } from "@/lib/platform/aside"
import { paperRoute } from "../answer"

export const GET = paperRoute(exportEventAsk, runAside("lib/event-file/store/export", { downloadEvent }))
