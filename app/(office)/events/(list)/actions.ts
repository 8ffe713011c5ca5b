"use server"

import { refresh } from "next/cache"
import { usualSettings } from "@/lib/core/events/rules/next-session"
import { copyEventInput, eventDetails } from "@/lib/core/events/schema"
import { copyEvent, createEvent } from "@/lib/core/events/store/create"
import { formAction, timedAction } from "@/lib/platform/action"
import { runAside } from "@/lib/platform/aside"
import { importUpload } from "@/lib/platform/upload"
import { importEventInput } from "@/lib/workflows/event-file/schema/file"
import { uploadEvent } from "@/lib/workflows/event-file/store/import"

export const createEventAction = formAction(
  "event.create",
  eventDetails,
  (actor, input) => createEvent(actor, input, usualSettings(input.title)),
  refresh,
)
export const copyEventAction = formAction("event.copy", copyEventInput, copyEvent, refresh)

const uploadAside = runAside("lib/workflows/event-file/store/import", { uploadEvent }, { writes: true })

export const importEventAction = timedAction(
  "event.import",
  importEventInput,
  (actor, { file, ...next }, now) => importUpload(file, ({ bytes }) => uploadAside(actor, bytes, next, now)),
  refresh,
)
