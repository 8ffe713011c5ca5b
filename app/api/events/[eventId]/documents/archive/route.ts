import { archiveFileAsk } from "@/lib/archive/schema"
import { downloadArchive } from "@/lib/event-file/store/with-archive"
import { runAside } from "@/lib/platform/aside"
import { paperRoute } from "../answer"

export const GET = paperRoute(archiveFileAsk, runAside("lib/event-file/store/with-archive", { downloadArchive }))
