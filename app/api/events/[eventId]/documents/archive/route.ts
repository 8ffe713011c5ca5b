import { runAside } from "@/lib/platform/aside"
import { archiveFileInput } from "@/lib/workflows/archive/schema"
import { downloadArchive } from "@/lib/workflows/whole-archive/store"
import { paperRoute } from "../answer"

export const GET = paperRoute(archiveFileInput, runAside("lib/workflows/whole-archive/store", { downloadArchive }))
