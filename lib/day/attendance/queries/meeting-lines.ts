import type { MeetingInput, MeetingLine } from "@/lib/core/contracts/meeting-lines"
import { mayReadPresence } from "@/lib/core/presence/policy"
import { db } from "@/lib/platform/db"
import { wordsFor } from "@/lib/platform/messages"
import { mayKeepDoor, mayKeepRegister } from "../policy"

/** Check-in, and afterwards the comparison with the sheets that were signed. */
export async function meetingLines({
  actor,
  event,
  membership,
  meeting,
  phase,
  locale,
}: MeetingInput): Promise<MeetingLine[]> {
  const t = wordsFor(locale, "attendance.onPage")
  const href = `/events/${event.id}/attendance/${meeting.id}`
  const [register, versions] = await Promise.all([
    db().register.findFirst({ where: { meetingId: meeting.id }, select: { endedAt: true } }),
    db().planVersion.count({ where: { eventId: event.id, status: "PUBLISHED" } }),
  ])
  // Door staff may not read the register. They make their browser a door from the list of meetings.
  const door = mayReadPresence(actor) ? href : `/events/${event.id}/attendance`
  const ended = phase === "closed"
  const begun = register !== null
  const isCounted = ended && Boolean(register?.endedAt)
  const isMissed = meeting.closed || (ended && !begun)
  const waiting = versions > 0 ? "notBegun" : "afterNotice"
  const checkIn: MeetingLine = {
    stage: "during",
    order: 10,
    area: "checkIn",
    label: t("checkIn"),
    text: t(begun ? (ended ? "ended" : "running") : ended ? "notKept" : waiting),
    state: ended ? (begun ? "done" : "none") : "open",
    action:
      versions > 0 && mayKeepDoor(actor, membership)
        ? { label: t(begun || ended ? "open" : "begin"), href: door }
        : null,
  }
  const record: MeetingLine = {
    stage: "after",
    order: 10,
    area: "checkIn",
    label: t("record"),
    text: t(isCounted ? "recordKept" : isMissed ? "recordNone" : "recordLater"),
    state: isCounted ? "done" : "none",
    action: begun && mayKeepRegister(actor, membership) ? { label: t("reconcile"), href: `${href}/reconcile` } : null,
  }
  return [checkIn, record]
}
