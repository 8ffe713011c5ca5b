import type { z } from "zod"
import type { UserActor } from "@/lib/kernel/actor"
import type { PrintMoment } from "@/lib/session/documents/store/report"
import type { archiveFileAsk } from "@/lib/workflows/archive/schema"
import { archiveFile } from "@/lib/workflows/archive/store/files"
import { downloadEvent } from "./export"

/** A file of an event's archive. The whole archive has the event's file beside its papers. */
export const downloadArchive = (actor: UserActor, ask: z.output<typeof archiveFileAsk>, when: PrintMoment) =>
  archiveFile(actor, ask, when, () => downloadEvent(actor, { eventId: ask.eventId, personal: "yes" }, when))
