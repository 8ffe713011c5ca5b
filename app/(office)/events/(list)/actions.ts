"use server"

import { refresh } from "next/cache"
import { usualSettings } from "@/lib/core/events/rules/next-session"
import { newEventInput, oneEventInput } from "@/lib/core/events/schema"
import { createEvent } from "@/lib/core/events/store/create"
import { formAction, timedAction } from "@/lib/platform/action"
import { runAside } from "@/lib/platform/aside"
import { importUpload } from "@/lib/platform/upload"
import { previewCopy } from "@/lib/workflows/event-file/queries/parts"
import { copyEventInput, importEventInput } from "@/lib/workflows/event-file/schema/file"
import { copyEvent, uploadEvent } from "@/lib/workflows/event-file/store/import"

export const createEventAction = formAction(
  "event.create",
  newEventInput,
  (actor, { eventType, ...details }) => createEvent(actor, details, usualSettings(details.title, eventType)),
  refresh,
)

const copyAside = runAside("lib/workflows/event-file/store/import", { copyEvent }, { writes: true })

export const previewCopyAction = timedAction("event.copy_preview", oneEventInput, previewCopy)
export const copyEventAction = timedAction("event.copy", copyEventInput, copyAside, refresh)

const uploadAside = runAside("lib/workflows/event-file/store/import", { uploadEvent }, { writes: true })

export const importEventAction = timedAction(
  "event.import",
  importEventInput,
  (actor, { file, title }, now) =>
    importUpload(file, ({ bytes }) => uploadAside(actor, bytes, { title, startsOn: "" }, now)),
  refresh,
)
