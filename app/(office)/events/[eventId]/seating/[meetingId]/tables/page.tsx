import { notFound, redirect } from "next/navigation"
import { getTranslations } from "next-intl/server"
import { FloorPlan } from "@/components/seating/floor-plan/floor-plan"
import { PrintChartLink } from "@/components/seating/seat-map/print-chart-link"
import { eventTraits } from "@/lib/core/events/rules/assembly"
import { mealsFor } from "@/lib/core/guest-list/queries/meals"
import { isOpenSession } from "@/lib/core/meetings/rules/open-session"
import { undoableFor } from "@/lib/core/undo-steps/queries/undoable"
import { requireActor } from "@/lib/platform/auth"
import { tablesPageFor } from "@/lib/seating/queries/tables"
import { sentPlan } from "@/lib/seating/rules/sent-plan"
import { turnSeatsAction } from "../../../history/actions"
import { setAnswersAction } from "../../../people/actions"
import {
  clearAction,
  copyAction,
  deletePlanAction,
  editLayoutAction,
  lockAction,
  moveAction,
  rehallAction,
  saveLayoutAction,
  saveTablesAction,
  seatEverybodyAction,
  seatRestAction,
  startLayoutAction,
  uploadFloorPictureAction,
} from "../../actions"
import { applyChangeAction, reopenSeatsAction, shareHallAction, unshareHallAction } from "../../change/actions"
import { setConstraintsAction } from "../constraints/actions"

type Props = {
  params: Promise<{ eventId: string; meetingId: string }>
  searchParams: Promise<{ seat?: string | string[] }>
}

export async function generateMetadata() {
  return { title: (await getTranslations("floorPlan"))("views.plan") }
}

export default async function FloorPlanPage({ params, searchParams }: Props) {
  const actor = await requireActor()
  const { eventId, meetingId } = await params
  const page = await tablesPageFor(actor, eventId, meetingId)
  if (!page) notFound()
  const { plan, floor, meeting, mayEdit } = page
  if (!plan || !floor) redirect(`/events/${eventId}/seating/${meetingId}`)
  const meals = await mealsFor(actor, eventId, meetingId)
  const guests = floor.guests.map((guest) => (meals.has(guest.id) ? { ...guest, meal: meals.get(guest.id) } : guest))
  const { seat } = await searchParams
  return (
    <FloorPlan
      eventId={eventId}
      meetingId={meetingId}
      isOpen={isOpenSession(meeting, eventTraits(page.event))}
      title={meeting.title}
      sent={sentPlan(plan)}
      data={{ ...floor, guests }}
      mayEdit={mayEdit}
      mayExcuse={mayEdit && page.mayRun && !eventTraits(page.event).needsLeaveReason}
      others={page.others}
      seatId={typeof seat === "string" ? seat : undefined}
      undoable={mayEdit ? await undoableFor(actor, { eventId, area: "seating", planId: plan.id }) : null}
      print={<PrintChartLink key="print" actor={actor} eventId={eventId} meetingId={meetingId} />}
      actions={{
        move: moveAction,
        lock: lockAction,
        turn: turnSeatsAction,
        clear: clearAction,
        copy: copyAction,
        remove: deletePlanAction,
        rehall: rehallAction,
        apply: applyChangeAction,
        reopen: reopenSeatsAction,
        share: shareHallAction,
        unshare: unshareHallAction,
        editLayout: editLayoutAction,
        startLayout: startLayoutAction,
        saveLayout: saveLayoutAction,
        uploadPicture: uploadFloorPictureAction,
        seatRest: seatRestAction,
        saveTables: saveTablesAction,
        setAnswers: setAnswersAction,
        assignEverybody: seatEverybodyAction,
        saveRules: setConstraintsAction,
      }}
    />
  )
}
