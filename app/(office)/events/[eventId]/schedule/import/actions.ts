"use server"

import { refresh } from "next/cache"
import { z } from "zod"
import { idInput } from "@/lib/core/events/schema"
import { encodedPreview, importAny } from "@/lib/core/meetings/store/import-any"
import { importChoices } from "@/lib/kernel/sheets/import"
import { formAction } from "@/lib/platform/action"
import { runAside } from "@/lib/platform/aside"

const upload = z.object({ eventId: idInput, file: z.instanceof(File), choices: importChoices.nullable() })

const preview = runAside("lib/core/meetings/store/import-any", { encodedPreview })
const confirm = runAside("lib/core/meetings/store/import-any", { importAny }, { writes: true })
const bytesOf = async (file: File) => ({
  name: file.name.slice(0, 200),
  bytes: new Uint8Array(await file.arrayBuffer()),
})

/** Reads no stored data: checks the file sent with the request. */
export const previewScheduleAction = formAction(
  "meeting.import_preview",
  upload,
  async (actor, { eventId, file, choices }) => preview(actor, eventId, await bytesOf(file), choices),
)

export const confirmScheduleAction = formAction(
  "meeting.import",
  upload.extend({ digest: z.string().length(64) }),
  async (actor, { eventId, file, choices, digest }) => confirm(actor, eventId, await bytesOf(file), choices, digest),
  () => refresh(),
)
