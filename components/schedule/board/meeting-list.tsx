"use client"

import { useTranslations } from "next-intl"
import { useAssembly } from "@/components/core/events/assembly"
import { classNames } from "@/components/ui/class-names"
import { List } from "@/components/ui/list/list"
import { Panel } from "@/components/ui/panel"
import { inTimeOrder } from "@/lib/core/meetings/rules/tree"
import type { MeetingPlan } from "@/lib/core/meetings/schema"
import { blockedMeetings } from "@/lib/schedule/conflicts/rules/meetings-in"
import type { Finding } from "@/lib/schedule/conflicts/schema"

/** The schedule as a list by time, one line per meeting, with 会中会 indented. */
export function MeetingList({
  meetings,
  findings,
  roomName,
  stampOf,
  onOpen,
}: {
  meetings: readonly MeetingPlan[]
  findings: readonly Finding[]
  roomName: (roomId: string | null) => string
  stampOf: (meeting: MeetingPlan) => string
  onOpen: (meetingId: string) => void
}) {
  const t = useTranslations("schedule")
  const assembly = useAssembly()
  const blocked = blockedMeetings(findings)
  return (
    <Panel>
      <List
        fixed
        label={t("list.label")}
        columns={(["code", "title", "when", "room", "scope", "chair"] as const).map((key) =>
          t(`list.${key}`, { assembly }),
        )}
        rows={inTimeOrder(meetings, ({ from }) => from).map(({ meeting, depth }) => ({
          key: meeting.id,
          cells: [
            meeting.code,
            <div key="title" className="sm:min-w-44" style={{ paddingLeft: depth * 20 }}>
              <button
                type="button"
                onClick={() => onOpen(meeting.id)}
                className={classNames(
                  "min-h-6 border-0 bg-transparent p-0 text-left text-[14px] underline",
                  meeting.cancelled ? "text-ink-2 line-through" : blocked.has(meeting.id) ? "text-seal" : "text-ink",
                  depth === 0 && "font-medium",
                )}
              >
                {blocked.has(meeting.id) ? <span aria-hidden="true">● </span> : null}
                {meeting.title}
              </button>
              {meeting.cancelled ? <span className="ml-2 text-[13px] text-ink-2">{t("cancelled")}</span> : null}
            </div>,
            <span key="when" className="sm:whitespace-nowrap">
              {stampOf(meeting)}
            </span>,
            meeting.roomId ? roomName(meeting.roomId) : "",
            meeting.scopeText,
            meeting.chairText,
          ],
        }))}
      />
    </Panel>
  )
}
