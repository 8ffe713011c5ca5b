"use client"

import { useMemo } from "react"
import { RoomFinder } from "@/components/schedule/room-finder/room-finder"
import type { MeetingPlan } from "@/lib/core/meetings/schema"
import { atClock } from "@/lib/schedule/conflicts/rules/clock-days"
import { defaultPlacement } from "./board-geometry"
import { MeetingForm } from "./form/meeting-form"
import { MeetingPanel } from "./meeting-panel"
import { MoveDialog } from "./move-dialog"
import type { OpenedDialog, Scene } from "./scene"
import { ShelveDialog } from "./shelve-dialog"
import type { Approval, PreviewMove, ScheduleActions } from "./types"
import type { DeskActs } from "./use-desk-acts"

/** The open dialog of the schedule: a meeting, its form, or a move to confirm. */
export function DeskDialogs({
  scene,
  opened,
  actions,
  preview,
  approval,
  save,
}: {
  scene: Scene
  opened: OpenedDialog
  actions: ScheduleActions
  preview: PreviewMove
  approval: Approval
  save: DeskActs["save"]
}) {
  const { plan, words, open } = scene
  const byId = useMemo(() => new Map(plan.meetings.map((meeting) => [meeting.id, meeting])), [plan.meetings])
  const hasChildren = ({ id }: MeetingPlan) => plan.meetings.some((other) => other.parentId === id)
  const close = () => open(null)
  const meeting = byId.get((opened?.what === "move" ? opened.placement.meetingId : opened?.meetingId) ?? "")
  // Whatever was asked for, a closed meeting is only shown.
  if (meeting?.closed)
    return <MeetingPanel scene={scene} meeting={meeting} actions={actions} approval={approval} onClose={close} />
  if (opened?.what === "form")
    return (
      <MeetingForm
        scene={scene}
        meeting={byId.get(opened.meetingId ?? "") ?? null}
        place={opened.place ?? null}
        actions={actions}
        onClose={close}
      />
    )
  if (opened?.what === "find") {
    const sought = byId.get(opened.meetingId ?? "") ?? null
    const nine = atClock(scene.today.from, 9 * 60, scene.plan.zone)
    const place = sought ? defaultPlacement(sought, scene.today.from, scene.plan.zone) : { from: nine, to: nine + 60 }
    return (
      <RoomFinder
        prepared={words.prepared}
        meeting={sought}
        slot={opened.slot ?? place}
        days={scene.days}
        initialTab={opened.roomOrTime}
        onTake={(roomId, from, to) =>
          open(
            sought
              ? { what: "move", placement: { meetingId: sought.id, roomId, from, to } }
              : { what: "form", meetingId: null, place: { roomId, from, to } },
          )
        }
        onClose={close}
      />
    )
  }
  if (!opened || !meeting) return null
  if (opened.what === "shelve")
    return <ShelveDialog scene={scene} meeting={meeting} preview={preview} save={save} onClose={close} />
  if (opened.what === "move")
    return (
      <MoveDialog
        key={meeting.id}
        scene={scene}
        meeting={meeting}
        placement={opened.placement}
        hasChildren={hasChildren(meeting)}
        preview={preview}
        save={save}
        onClose={close}
      />
    )
  return <MeetingPanel scene={scene} meeting={meeting} actions={actions} approval={approval} onClose={close} />
}
