"use server"

import { refresh } from "next/cache"
import { usualSettings } from "@/lib/core/events/rules/next-session"
import { copyEventInput, eventDetails } from "@/lib/core/events/schema"
import { copyEvent, createEvent } from "@/lib/core/events/store/create"
import { formAction, timedAction } from "@/lib/platform/action"
import { runAside } from "@/lib/platform/aside"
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
  async (actor, { file, ...next }, now) => uploadAside(actor, new Uint8Array(await file.arrayBuffer()), next, now),
  refresh,
)
