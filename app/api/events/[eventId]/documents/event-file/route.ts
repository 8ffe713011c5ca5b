import { runAside } from "@/lib/platform/aside"
import { exportEventInput } from "@/lib/workflows/event-file/schema/file"
import { downloadEvent } from "@/lib/workflows/event-file/store/export"
import { paperRoute } from "../answer"

export const GET = paperRoute(exportEventInput, runAside("lib/workflows/event-file/store/export", { downloadEvent }))
