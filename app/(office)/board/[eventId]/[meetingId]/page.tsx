import { notFound } from "next/navigation"
import { getTranslations } from "next-intl/server"
import { QuorumBoard } from "@/components/day/attendance/quorum-board"
import { mayKeepRegister } from "@/lib/day/attendance/policy"
import { rollFor } from "@/lib/day/attendance/queries/book"
import type { MeetingInEvent } from "@/lib/day/attendance/schema/inputs"
import { requireActor } from "@/lib/platform/auth"
import { clock } from "@/lib/platform/clock"
import { countHeadsAction } from "../../../events/[eventId]/attendance/actions"

export async function generateMetadata() {
  return { title: (await getTranslations("attendance"))("tabs.board") }
}

/** The board stands without the office's frame: it is shown on a wall. */
export default async function BoardPage({ params }: { params: Promise<MeetingInEvent> }) {
  const actor = await requireActor()
  const input = await params
  const found = (await rollFor(actor, input, clock.now())) ?? notFound()
  return (
    <QuorumBoard
      {...input}
      title={found.roll.title}
      countHeads={mayKeepRegister(actor, found.membership) ? countHeadsAction : null}
    />
  )
}
