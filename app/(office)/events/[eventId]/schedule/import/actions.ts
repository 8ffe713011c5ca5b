"use server"

import { refresh } from "next/cache"
import { z } from "zod"
import { idInput } from "@/lib/core/events/schema"
import { encodedPreview, importAny } from "@/lib/core/meetings/store/import-any"
import { importChoices } from "@/lib/kernel/sheets/import"
import { formAction } from "@/lib/platform/action"
import { runAside } from "@/lib/platform/aside"
import { importUpload } from "@/lib/platform/upload"

const upload = z.object({ eventId: idInput, file: z.instanceof(File), choices: importChoices.nullable() })

const preview = runAside("lib/core/meetings/store/import-any", { encodedPreview })
const confirm = runAside("lib/core/meetings/store/import-any", { importAny }, { writes: true })

/** Reads no stored data: checks the file sent with the request. */
export const previewScheduleAction = formAction("meeting.import_preview", upload, (actor, { eventId, file, choices }) =>
  importUpload(file, (sent) => preview(actor, eventId, sent, choices)),
)

export const confirmScheduleAction = formAction(
  "meeting.import",
  upload.extend({ digest: z.string().length(64) }),
  (actor, { eventId, file, choices, digest }) =>
    importUpload(file, (sent) => confirm(actor, eventId, sent, choices, digest)),
  () => refresh(),
)
