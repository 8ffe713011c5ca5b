import { notFound } from "next/navigation"
import { CallList } from "@/components/day/attendance/call-list"
import { maySeePersonalData } from "@/lib/core/events/policy"
import { mayKeepDoor } from "@/lib/day/attendance/policy"
import { rollFor } from "@/lib/day/attendance/queries/book"
import type { MeetingInEvent } from "@/lib/day/attendance/schema/inputs"
import { requireActor } from "@/lib/platform/auth"
import { clock } from "@/lib/platform/clock"
import { revealPhoneAction } from "../../../people/actions"
import { noteCallAction } from "../../actions"
import { attendanceTitle, RegisterHead } from "../../heads"

export const generateMetadata = attendanceTitle("calls")

export default async function CallsPage({ params }: { params: Promise<MeetingInEvent> }) {
  const actor = await requireActor()
  const input = await params
  const found = (await rollFor(actor, input, clock.now())) ?? notFound()
  return (
    <>
      <RegisterHead actor={actor} access={found} here="calls" />
      <CallList
        {...input}
        note={mayKeepDoor(actor, found.membership) ? noteCallAction : null}
        reveal={maySeePersonalData(actor, found.membership) ? revealPhoneAction : null}
      />
    </>
  )
}
