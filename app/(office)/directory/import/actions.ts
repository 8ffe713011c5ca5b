"use server"

import { z } from "zod"
import { encodedPeoplePreview } from "@/lib/core/directory/queries/import-people"
import { importPeople } from "@/lib/core/directory/store/import-people"
import { importAnswers } from "@/lib/core/imports/schema/preview"
import { formAction } from "@/lib/platform/action"
import { runAside } from "@/lib/platform/aside"
import { importUpload } from "@/lib/platform/upload"

const upload = z.object({ file: z.instanceof(File), answers: importAnswers.default({}) })
const preview = runAside("lib/core/directory/queries/import-people", { encodedPeoplePreview })
const confirm = runAside("lib/core/directory/store/import-people", { importPeople }, { writes: true })

export const previewPhoneListAction = formAction("directory.people_preview", upload, (actor, input) =>
  importUpload(input.file, (file) => preview(actor, { ...input, file })),
)
export const importPhoneListAction = formAction(
  "directory.people_import",
  upload.extend({ digest: z.string().length(64) }),
  (actor, input) => importUpload(input.file, (file) => confirm(actor, { ...input, file })),
)
