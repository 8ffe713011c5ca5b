"use server"

import { refresh } from "next/cache"
import { z } from "zod"
import { idInput } from "@/lib/core/events/schema"
import { importAnswers } from "@/lib/core/imports/schema/preview"
import { formAction } from "@/lib/platform/action"
import { runAside } from "@/lib/platform/aside"
import { importUpload } from "@/lib/platform/upload"
import { encodedPreview } from "@/lib/seating/queries/history-import"
import { keepHistoryInput } from "@/lib/seating/schema/history"
import { keepHistory } from "@/lib/seating/store/history"
import { confirmHistory } from "@/lib/workflows/editing/store/aside"
import { editPlan } from "@/lib/workflows/editing/store/edit-plan"

const upload = z.object({ eventId: idInput, file: z.instanceof(File), answers: importAnswers })
const preview = runAside("lib/seating/queries/history-import", { encodedPreview })
const confirm = runAside("lib/workflows/editing/store/aside", { confirmHistory }, { writes: true })

export const keepHistoryAction = formAction("seating.keep_history", keepHistoryInput, editPlan(keepHistory), () =>
  refresh(),
)

export const previewHistoryAction = formAction("seating.history_preview", upload, (actor, { file, ...input }) =>
  importUpload(file, (sent) => preview(actor, { ...input, file: sent })),
)
export const confirmHistoryAction = formAction(
  "seating.import_history",
  upload.extend({ digest: z.string().length(64) }),
  (actor, { file, ...input }) => importUpload(file, (sent) => confirm(actor, { ...input, file: sent })),
  () => refresh(),
)
