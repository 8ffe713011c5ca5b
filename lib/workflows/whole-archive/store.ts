import type { z } from "zod"
import type { UserActor } from "@/lib/kernel/actor"
import type { PrintMoment } from "@/lib/session/documents/store/report"
import type { archiveFileInput } from "@/lib/workflows/archive/schema"
import { archiveFile } from "@/lib/workflows/archive/store/files"
import { downloadEvent } from "@/lib/workflows/event-file/store/export"

/** A file of an event's archive. The whole archive has the event's file beside its papers. */
export const downloadArchive = (actor: UserActor, input: z.output<typeof archiveFileInput>, when: PrintMoment) =>
  archiveFile(actor, input, when, () => downloadEvent(actor, { eventId: input.eventId, personal: "yes" }, when))
