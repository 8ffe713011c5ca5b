"use client"

import { useTranslations } from "next-intl"
import type { ReactNode } from "react"
import { roomIdsOf } from "@/lib/core/meetings/rules/rooms"
import type { RoomDto } from "@/lib/core/venues/schema"
import { freeHour, ofDay, outsideHoldsOf } from "./board-geometry"
import type { Scene } from "./scene"

/** Opens the form of a new meeting in the room's first free hour. It is the keyboard's way to drag on free time. */
export function NewInRoom({ scene, room }: { scene: Scene; room: RoomDto }): ReactNode {
  const t = useTranslations("board")
  const { plan, today } = scene
  if (!scene.editable) return null
  const addMeeting = (): void => {
    const meetings = ofDay(plan.meetings, today.from, today.to)
      .filter((meeting) => roomIdsOf(meeting).includes(room.id))
      .map(({ from, to }) => ({ from: from - room.setUpMinutes, to: to + room.clearAwayMinutes }))
    const free = freeHour([...meetings, ...outsideHoldsOf(plan, room.id, today)], today.from, plan.zone)
    scene.open({ what: "form", meetingId: null, place: { roomId: room.id, ...free } })
  }
  return (
    <button
      type="button"
      className="board-new absolute top-1.5 right-1 min-h-6 min-w-6 rounded-sm border border-line bg-white p-0 text-base text-blue leading-none"
      aria-label={t("newIn", { room: room.name })}
      title={t("newIn", { room: room.name })}
      onClick={addMeeting}
    >
      <span aria-hidden="true">+</span>
    </button>
  )
}
