import { runAside } from "@/lib/platform/aside"
import { exportEventAsk } from "@/lib/workflows/event-file/schema/file"
import { downloadEvent } from "@/lib/workflows/event-file/store/export"
import { paperRoute } from "../answer"

export const GET = paperRoute(exportEventAsk, runAside("lib/workflows/event-file/store/export", { downloadEvent }))
