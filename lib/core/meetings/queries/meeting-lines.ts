import type { MeetingInput, MeetingLine } from "@/lib/core/contracts/meeting-lines"
import { mayEditArea } from "@/lib/core/events/policy"
import { isSmallMeeting } from "@/lib/core/events/schema"
import { roomTitle } from "@/lib/core/venues/rules/room-title"
import { canJoinOnline } from "@/lib/kernel/joining/details"
import { classifyLink } from "@/lib/kernel/joining/links"
import { itemsOf, listed } from "@/lib/kernel/listed"
import { wordsFor } from "@/lib/platform/messages"
import type { PlanPart } from "../checks"
import { isOfficeOnly } from "../rules/calling"
import { divideAgendaTime } from "../rules/item-calls"
import { hasPlace } from "../rules/remote"
import { joinedRoom } from "../rules/rooms"

/** The room and the agenda. */
export function meetingLines(
  { actor, event, membership, meeting, locale }: MeetingInput,
  { plan }: PlanPart,
): MeetingLine[] {
  const t = wordsFor(locale, "meetings.onPage")
  const room = joinedRoom(meeting, plan.rooms)
  const href = isSmallMeeting(event)
    ? `/meetings/${meeting.id}/edit`
    : `/events/${event.id}/schedule?meeting=${meeting.id}`
  const action = mayEditArea(actor, membership, "meetings") ? { label: t("change"), href } : null
  const isWrongLink = classifyLink(meeting.joinUrl ?? "") === "other"
  const count = meeting.agenda.length
  const { from, to, agenda } = meeting
  const { fixed, open, share } = divideAgendaTime({ from: from ?? 0, to: to ?? 0, agenda })
  const shared = fixed > 0 && from !== null ? open : 0
  const length = { minutes: Math.round(fixed + shared * share), shared, share: Math.round(share) }
  // Auditors get no notice of a small meeting.
  const people = plan.participants.filter(({ category }) => category !== "AUDITOR")
  const isListed = (speaker: string): boolean =>
    people.some(({ name, unit }) => speaker.includes(name) || speaker === unit)
  const unlisted = (isSmallMeeting(event) ? meeting.agenda : [])
    .filter(({ reporterIds }) => !reporterIds?.length)
    .flatMap(({ speaker }) => itemsOf(speaker))
    .filter((speaker) => speaker !== "" && !isOfficeOnly(speaker) && !isListed(speaker))
  const warning = unlisted.length > 0 ? ` · ${t("unlisted", { names: listed([...new Set(unlisted)], locale) })}` : ""
  return [
    {
      stage: "before",
      order: 10,
      area: "venue",
      label: t("room"),
      text:
        [room && roomTitle(room), canJoinOnline(meeting) && t(isWrongLink ? "wrongLink" : "online")]
          .filter(Boolean)
          .join(" · ") || t("noRoom"),
      state: isWrongLink ? "attention" : hasPlace(meeting) ? "done" : "open",
      action,
    },
    {
      stage: "before",
      order: 40,
      area: "script",
      label: t("agenda"),
      text:
        count > 0
          ? t("items", { count, ...length }) + warning
          : meeting.note
            ? t("noteOnly", { note: meeting.note })
            : t("noAgenda"),
      state: warning ? "attention" : count > 0 ? "done" : "none",
      action: action && isSmallMeeting(event) ? { ...action, href: `/meetings/${meeting.id}/agenda` } : action,
    },
  ]
}
