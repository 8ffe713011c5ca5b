"use server"

import { formAction, timedAction } from "@/lib/platform/action"
import { runAside } from "@/lib/platform/aside"
import { importUpload } from "@/lib/platform/upload"
import { recogniseFile } from "@/lib/workflows/start/queries/files"
import { fileInput, sessionInput } from "@/lib/workflows/start/schema"
import { createSession } from "@/lib/workflows/start/store/session"

const recognise = runAside("lib/workflows/start/queries/files", { recogniseFile })

/** Reads no stored data: looks at the file sent with the request. */
export const recogniseFileAction = timedAction("start.recognise", fileInput, (actor, { file }, now) =>
  importUpload(file, (sent) => recognise(actor, sent, now)),
)

export const createSessionAction = formAction("start.create", sessionInput, createSession)
