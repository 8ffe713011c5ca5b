import type { ArchiveInput, ArchivePart } from "@/lib/core/contracts/archive"
import { dayOf } from "@/lib/kernel/zoned"
import { db } from "@/lib/platform/db"
import { wordsFor } from "@/lib/platform/messages"
import { eventPaper } from "@/lib/session/documents/rules/event-paper"
import { DUTY_ROLES } from "../schema"
import { printDuty } from "./paper"

/** The event's duty roster, dated by its first shift. */
export async function archivePart(input: ArchiveInput): Promise<ArchivePart> {
  const { actor, event, locale } = input
  const eventId = event.id
  const first = await db().dutyShift.findFirst({
    where: { eventId, role: { in: [...DUTY_ROLES] } },
    orderBy: { startsAt: "asc" },
  })
  const day = first ? dayOf(first.startsAt, event.zone) : ""
  const file = () => printDuty(actor, { eventId, month: "", format: "pdf" }, input)
  return eventPaper(first !== null, event.title, wordsFor(locale, "archive"), {
    key: "duty",
    kind: "logistics",
    day,
    file,
  })
}
