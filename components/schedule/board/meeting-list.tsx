"use client"

import { useTranslations } from "next-intl"
import type { ReactNode } from "react"
import { useAssembly } from "@/components/core/events/assembly"
import { GroupRooms } from "@/components/schedule/group-rooms"
import { classNames } from "@/components/ui/class-names"
import { List } from "@/components/ui/list/list"
import { Panel } from "@/components/ui/panel"
import { draftSlots, foldSlots, sharedText } from "@/lib/core/meetings/rules/group-slots"
import { inTimeOrder } from "@/lib/core/meetings/rules/tree"
import type { MeetingPlan } from "@/lib/core/meetings/schema"
import { blockedMeetings } from "@/lib/schedule/conflicts/rules/meetings-in"
import type { Finding } from "@/lib/schedule/conflicts/schema"

/** The schedule as a list by time, one line per meeting or slot, with 会中会 indented. */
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
  const slots = draftSlots(meetings)
  const lines = foldSlots(meetings, slots).map(({ meeting }) => meeting)
  const opener = (meeting: MeetingPlan, label: string, isBlocked: boolean): ReactNode => (
    <button
      type="button"
      onClick={() => onOpen(meeting.id)}
      className={classNames(
        "min-h-6 border-0 bg-transparent p-0 text-left text-[14px] underline",
        meeting.cancelled ? "text-ink-2 line-through" : isBlocked ? "text-seal" : "text-ink",
        meeting.parentId === null && "font-medium",
      )}
    >
      {isBlocked ? <span aria-hidden="true">● </span> : null}
      {label}
    </button>
  )
  return (
    <Panel>
      <List
        fixed
        label={t("list.label")}
        columns={(["code", "title", "when", "room", "scope", "chair"] as const).map((key) =>
          t(`list.${key}`, { assembly }),
        )}
        rows={inTimeOrder(lines, ({ from }) => from)
          .map((line) => ({ ...line, slot: slots.get(line.meeting.id) }))
          .map(({ meeting, depth, slot }) => ({
            key: meeting.id,
            cells: [
              meeting.code,
              <div key="title" className="sm:min-w-44" style={{ paddingLeft: depth * 20 }}>
                {slot
                  ? opener(
                      meeting,
                      slot.title,
                      slot.members.some((member) => blocked.has(member.meeting.id)),
                    )
                  : opener(meeting, meeting.title, blocked.has(meeting.id))}
                {meeting.cancelled ? <span className="ml-2 text-[13px] text-ink-2">{t("cancelled")}</span> : null}
              </div>,
              <span key="when" className="sm:whitespace-nowrap">
                {stampOf(meeting)}
              </span>,
              slot ? (
                <GroupRooms
                  key="rooms"
                  label={t("list.groups", { count: slot.members.length })}
                  rows={slot.members.map(({ meeting: member, group }) => ({
                    id: member.id,
                    group: opener(member, group, blocked.has(member.id)),
                    room: roomName(member.roomId),
                  }))}
                />
              ) : meeting.roomId ? (
                roomName(meeting.roomId)
              ) : (
                ""
              ),
              slot ? sharedText(slot, ({ scopeText }) => scopeText) : meeting.scopeText,
              slot ? sharedText(slot, ({ chairText }) => chairText) : meeting.chairText,
            ],
          }))}
      />
    </Panel>
  )
}
