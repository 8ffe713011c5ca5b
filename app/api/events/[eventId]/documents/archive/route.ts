import { runAside } from "@/lib/platform/aside"
import { archiveFileInput } from "@/lib/workflows/archive/schema"
import { downloadArchive } from "@/lib/workflows/event-file/store/with-archive"
import { paperRoute } from "../answer"

export const GET = paperRoute(
  archiveFileInput,
  runAside("lib/workflows/event-file/store/with-archive", { downloadArchive }),
)
