"use client"

import { useTranslations } from "next-intl"
import { useMemo, useState } from "react"
import { RoomFinder } from "@/components/schedule/room-finder/room-finder"
import { Button } from "@/components/ui/button"
import { useAction } from "@/components/ui/use-action"
import type { RoomDto, TravelMinutes } from "@/lib/core/venues/schema"
import { fromMinutes, type Interval } from "@/lib/kernel/interval"
import { dayOf, type Zone } from "@/lib/kernel/zoned"
import type { RoomEntry } from "@/lib/schedule/bookings/schema"
import { prepare } from "@/lib/schedule/conflicts/rules/prepare"
import { type BookingForm, expectedOf } from "./form-state"
import type { Act, BoardDay } from "./types"

/** All entries in all rooms on these days. */
type FinderWeek = { days: readonly BoardDay[]; entries: readonly RoomEntry[]; travel: TravelMinutes }
/** Reads the weeks around a day. */
export type FindWeekAct = Act<{ day: string }, FinderWeek>

const NOTHING_READ: FinderWeek = { days: [], entries: [], travel: {} }

/**
 * 找会议室: all rooms ranked for the requested time, with reasons. A click selects the room in the form. What is in the
 * rooms is read when it is asked for, whichever week that is.
 */
export function FindRoom({
  findWeek,
  without,
  rooms,
  slot,
  form,
  zone,
  onTake,
}: {
  findWeek: FindWeekAct
  /** The booking that is being changed; it does not stand in its own way. */
  without: string
  rooms: readonly RoomDto[]
  /** The requested time; null while the form has none. */
  slot: Interval | null
  /** The search starts from its number of people, layout and equipment. */
  form: BookingForm
  zone: Zone
  onTake: (roomId: string, from: number, to: number) => void
}) {
  const t = useTranslations("bookings")
  const [open, setOpen] = useState(false)
  const [week, setWeek] = useState(NOTHING_READ)
  const reading = useAction(findWeek, { onDone: setWeek, previews: true })
  const prepared = useMemo(
    () =>
      prepare({
        zone,
        meetings: [],
        participants: [],
        rooms: rooms.filter((room) => room.bookable !== false),
        travel: week.travel,
        outside: week.entries
          .filter((entry) => entry.id !== without)
          .map((entry) => ({
            subjectKind: "ROOM" as const,
            subjectId: entry.roomId,
            from: entry.from - entry.setUpMinutes,
            to: entry.to + entry.clearAwayMinutes,
            heldFrom: entry.from,
            heldTo: entry.to,
            causeId: entry.id,
            title: entry.title || t("taken"),
            venueId: null,
          })),
      }),
    [week, without, rooms, zone, t],
  )
  const read = async (day: string) => {
    if (!(await reading.run({ day }))?.ok) setOpen(false)
  }
  return (
    <>
      <Button
        disabled={!slot}
        onClick={() => {
          setOpen(true)
          if (slot) read(dayOf(fromMinutes(slot.from), zone))
        }}
      >
        {t("board.find")}…
      </Button>
      {open && slot ? (
        <RoomFinder
          prepared={prepared}
          meeting={null}
          slot={slot}
          needs={{ people: String(expectedOf(form) ?? ""), layout: form.layout, equipment: form.equipment }}
          days={week.days}
          onOtherDay={read}
          onTake={(roomId, from, to) => {
            setOpen(false)
            if (roomId) onTake(roomId, from, to)
          }}
          onClose={() => setOpen(false)}
        />
      ) : null}
    </>
  )
}
