"use server"

import { refresh } from "next/cache"
import { z } from "zod"
import { idInput } from "@/lib/core/events/schema"
import { importAnswers } from "@/lib/core/imports/schema/preview"
import { encodedSchedulePreview } from "@/lib/core/meetings/queries/import"
import { formAction } from "@/lib/platform/action"
import { runAside } from "@/lib/platform/aside"
import { importUpload } from "@/lib/platform/upload"
import { importSchedule } from "@/lib/workflows/editing/store/aside"

const upload = z.object({ eventId: idInput, file: z.instanceof(File), answers: importAnswers })

const preview = runAside("lib/core/meetings/queries/import", { encodedSchedulePreview })
const confirm = runAside("lib/workflows/editing/store/aside", { importSchedule }, { writes: true })

export const previewScheduleAction = formAction("meeting.import_preview", upload, (actor, input) =>
  importUpload(input.file, (file) => preview(actor, { ...input, file })),
)

export const confirmScheduleAction = formAction(
  "meeting.import",
  upload.extend({ digest: z.string().length(64) }),
  (actor, input) => importUpload(input.file, (file) => confirm(actor, { ...input, file })),
  () => refresh(),
)
