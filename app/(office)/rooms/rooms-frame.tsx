import type { ReactNode } from "react"
import { type RoomsTab, RoomsTabs } from "@/components/schedule/bookings/rooms-tabs"
import { officePagesOf } from "@/components/shell/pages"
import { roomsFor } from "@/lib/core/venues/queries/rooms"
import { toMinutes } from "@/lib/kernel/interval"
import { requireActor } from "@/lib/platform/auth"
import { clock } from "@/lib/platform/clock"
import { mayBook, mayDecide } from "@/lib/schedule/bookings/policy"
import { pendingCount } from "@/lib/schedule/bookings/queries/approvals"
import { PlainFrame } from "../plain-frame"

/** The frame of the pages about rooms, bookings and venues. Each page checks its own permissions. */
export async function RoomsFrame({ children }: { children: ReactNode }) {
  const actor = await requireActor()
  const [waiting, rooms] = await Promise.all([pendingCount(actor, toMinutes(clock.now())), roomsFor(actor)])
  const decides = rooms.some((room) => mayDecide(actor, room.keeperId ?? null))
  const shown: Readonly<Record<RoomsTab["key"], boolean>> = {
    board: true,
    mine: mayBook(actor),
    approvals: decides,
    venues: officePagesOf(actor).includes("venues"),
    closures: true,
    appointments: mayBook(actor),
    weekList: true,
  }
  const tabs = (Object.keys(shown) as RoomsTab["key"][]).filter((key) => shown[key])
  return (
    <PlainFrame>
      <RoomsTabs tabs={tabs} waiting={waiting}>
        {children}
      </RoomsTabs>
    </PlainFrame>
  )
}
