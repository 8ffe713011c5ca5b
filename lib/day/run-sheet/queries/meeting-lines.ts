import type { MeetingInput, MeetingLine } from "@/lib/core/contracts/meeting-lines"
import { beginsTogether } from "@/lib/core/meetings/schema/kinds"
import { isInChina } from "@/lib/kernel/office-profile"
import { wordsFor } from "@/lib/platform/messages"
import { mayReadTasks } from "@/lib/session/tasks/policy"

type Sheets = { readonly sheets: readonly { readonly meetingId: string }[] }

/** The run sheet with the host's script. While the meeting runs it leads to the live view. */
export function meetingLines(
  { actor, event, meeting, phase, locale }: MeetingInput,
  { sheets }: Sheets,
): MeetingLine[] {
  if (!beginsTogether(meeting.kind)) return []
  const t = wordsFor(locale, "runSheet.onPage")
  const written = sheets.some(({ meetingId }) => meetingId === meeting.id)
  if (!written && !isInChina()) return []
  const live = { label: t("live"), href: `/live/${event.id}/${meeting.id}` }
  const sheet = { label: t(written ? "open" : "write"), href: `/events/${event.id}/run-sheets/${meeting.id}` }
  const running = phase !== "notBegun" && phase !== "closed"
  const mayRead = mayReadTasks(actor)
  return [
    {
      stage: "during",
      order: 20,
      area: "script",
      label: t("sheet"),
      text: t(written ? "written" : "unwritten"),
      state: written ? "done" : "none",
      action: written && (running || !mayRead) ? live : mayRead ? sheet : null,
    },
  ]
}
