import { runAside } from "@/lib/platform/aside"
import { archiveFileAsk } from "@/lib/workflows/archive/schema"
import { downloadArchive } from "@/lib/workflows/event-file/store/with-archive"
import { paperRoute } from "../answer"

export const GET = paperRoute(
  archiveFileAsk,
  runAside("lib/workflows/event-file/store/with-archive", { downloadArchive }),
)
