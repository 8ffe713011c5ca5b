import { headers } from "next/headers"
import { notFound } from "next/navigation"
import { getLocale, getTranslations } from "next-intl/server"
import type { BoardDay, Placement } from "@/components/schedule/board/board-geometry"
import { packPeople } from "@/components/schedule/board/packed-people"
import { ScheduleDesk } from "@/components/schedule/board/schedule-desk"
import { PersonFixActions } from "@/components/schedule/person-fix"
import { Provisional } from "@/components/ui/provisional"
import { mayReadFindings, mayTakeFiles } from "@/lib/core/events/policy"
import { loadEventVenue } from "@/lib/core/events/queries/venue"
import { eventTraits } from "@/lib/core/events/rules/assembly"
import { eventDays } from "@/lib/core/events/rules/event-days"
import type { EventHead } from "@/lib/core/events/schema"
import { loadSessionPlaces } from "@/lib/core/guest-list/queries/session-places"
import { kindLabels } from "@/lib/core/meetings/queries/kind-labels"
import { scheduleCursor } from "@/lib/core/meetings/queries/revision"
import type { MeetingPlan } from "@/lib/core/meetings/schema"
import { provisionalYears } from "@/lib/core/office/rules/working-day"
import { openPart } from "@/lib/core/people/rules/open-part"
import { undoableFor } from "@/lib/core/undo-steps/queries/undoable"
import { venuesFor } from "@/lib/core/venues/queries/rooms"
import { fromMinutes } from "@/lib/kernel/interval"
import type { Locale } from "@/lib/kernel/locale"
import { dayLabel, dayOf } from "@/lib/kernel/zoned"
import { requireActor } from "@/lib/platform/auth"
import { clock } from "@/lib/platform/clock"
import { approvalsOf } from "@/lib/schedule/bookings/queries/approval-states"
import { dependentsOf } from "@/lib/schedule/conflicts/queries/dependents"
import { findingsFor } from "@/lib/schedule/conflicts/queries/findings"
import { mayReadTasks } from "@/lib/session/tasks/policy"
import { offersChangePreview } from "@/lib/workflows/late-change/queries/offered"
import { mayHoldMeetings } from "@/lib/workflows/small-meetings/policy"
import { addRoomAction } from "../../../meetings/actions"
import { askForRoomAction, confirmRoomAction } from "../../../rooms/actions"
import { unwaiveFindingAction, waiveFindingAction } from "../actions"
import { BackgroundFindings } from "../background-findings"
import { undoOrRedoAction } from "../history/actions"
import {
  cancelMeetingAction,
  copyMeetingAction,
  createMeetingAction,
  deleteMeetingAction,
  moveOnBoardAction,
  previewMoveAction,
  restoreMeetingAction,
  setAgendaAction,
  updateMeetingAction,
} from "./actions"
import { changeSignUpAction, signUpChoicesAction, takeOffSessionAction } from "./person-fix/actions"
import { UnmatchedWarning } from "./unmatched-warning"

export async function generateMetadata() {
  return { title: (await getTranslations("schedule"))("title") }
}

/** The event's days, and any other day on which one of its meetings lies. */
function daysOf(event: EventHead, meetings: readonly MeetingPlan[], locale: Locale): BoardDay[] {
  const others = meetings.flatMap(({ from }) => (from === null ? [] : [dayOf(fromMinutes(from), event.zone)]))
  return eventDays(event, others).map((day) => ({ ...day, label: dayLabel(fromMinutes(day.from), event.zone, locale) }))
}

/** An alternative chosen elsewhere (the overview) opens as a move to confirm. */
function moveOf(asked: { move?: string; room?: string; from?: string; to?: string; alone?: string }): Placement | null {
  const from = Number(asked.from)
  const to = Number(asked.to)
  if (!asked.move || !Number.isInteger(from) || !Number.isInteger(to) || from >= to) return null
  return { meetingId: asked.move, roomId: asked.room || null, from, to, alone: asked.alone === "1" }
}

export default async function SchedulePage({
  params,
  searchParams,
}: {
  params: Promise<{ eventId: string }>
  searchParams: Promise<{ day?: string; move?: string; room?: string; from?: string; to?: string; alone?: string }>
}) {
  const actor = await requireActor()
  const { eventId } = await params
  // Read before the plan, so that no change in between is missed.
  const cursor = await scheduleCursor(eventId)
  const [found, venues, locale, asked] = await Promise.all([
    findingsFor(actor, eventId),
    venuesFor(actor),
    getLocale(),
    searchParams,
  ])
  if (!found) notFound()
  const [{ bound, publishedVersion }, undoable, labels, roomYes, offersPreview, places, venue] = await Promise.all([
    dependentsOf(eventId),
    found.mayEdit ? undoableFor(actor, { eventId, area: "meetings" }) : null,
    kindLabels(locale as Locale),
    approvalsOf(actor, eventId, found.plan.rooms),
    offersChangePreview(actor, eventId),
    loadSessionPlaces(found.event),
    loadEventVenue(eventId),
  ])
  const days = daysOf(found.event, found.plan.meetings, locale as Locale)
  const today = dayOf(clock.now(), found.event.zone)
  const findings = mayReadFindings(actor) ? found.findings : []
  const firstTrouble = findings.find((finding) => !finding.waived)?.finding.from
  const wanted = [
    asked.day,
    today,
    firstTrouble === undefined ? undefined : dayOf(new Date(firstTrouble * 60_000), found.event.zone),
  ]
  const initialDay = wanted.find((iso) => days.some((day) => day.iso === iso)) ?? days[0]?.iso ?? today
  // A guess for the first render; the browser corrects it.
  const narrow = /Mobi/.test((await headers()).get("user-agent") ?? "")
  // The board does not need personal data.
  const participants = found.plan.participants.map(openPart)
  const waiving = found.mayWaive ? { waive: waiveFindingAction, unwaive: unwaiveFindingAction } : null
  return (
    <>
      <UnmatchedWarning eventId={eventId} />
      <PersonFixActions takeOff={takeOffSessionAction} changeSignUp={changeSignUpAction} choices={signUpChoicesAction}>
        <ScheduleDesk
          eventId={eventId}
          plan={JSON.stringify({ ...found.plan, participants: [] })}
          people={packPeople(participants)}
          venues={venues}
          venueName={venue?.name}
          narrow={narrow}
          days={days}
          state={{
            bound: mayReadTasks(actor) ? bound : {},
            publishedVersion,
            offersPreview,
            revision: found.event.draftRevision,
            cursor,
            kindLabels: labels,
            hasOpenSessions: eventTraits(found.event).hasOpenSessions,
            undoable,
            places,
          }}
          initialDay={initialDay}
          initialMove={moveOf(asked)}
          findings={JSON.stringify(findings.flatMap((finding) => (finding.waived ? [] : [finding.finding])))}
          waived={findings.flatMap(({ finding, waived: waiver }) => (waiver ? [{ finding, waiver }] : []))}
          editable={found.mayEdit}
          mayExport={mayTakeFiles(actor)}
          actions={{
            create: createMeetingAction,
            update: updateMeetingAction,
            moves: moveOnBoardAction,
            copy: copyMeetingAction,
            cancel: cancelMeetingAction,
            restore: restoreMeetingAction,
            remove: deleteMeetingAction,
            setAgenda: setAgendaAction,
            turn: undoOrRedoAction,
          }}
          preview={previewMoveAction}
          addRoom={mayHoldMeetings(actor) ? addRoomAction : null}
          approval={{ ...roomYes, actions: { ask: askForRoomAction, confirm: confirmRoomAction } }}
          waiving={waiving}
        />
      </PersonFixActions>
      <Provisional
        years={provisionalYears(found.event.startsOn, found.event.endsOn, found.plan.settings?.ownDays)}
        className="my-2 text-sm"
      />
      {/* Conflicts are part of the board, which finds them anew with each step. */}
      {mayReadFindings(actor) ? (
        <BackgroundFindings
          page="schedule"
          event={{ id: eventId, zone: found.event.zone }}
          drawing={crypto.randomUUID()}
          waiving={waiving}
        />
      ) : null}
    </>
  )
}
