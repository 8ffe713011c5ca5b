import { notFound } from "next/navigation"
import { getLocale, getTranslations } from "next-intl/server"
import { LinkButton } from "@/components/ui/button"
import { PageHead } from "@/components/ui/page-head"
import { EmptyState, Panel } from "@/components/ui/panel"
import { eventDays } from "@/lib/core/events/rules/event-days"
import { openPart } from "@/lib/core/people/rules/open-part"
import { fromMinutes } from "@/lib/kernel/interval"
import type { Locale } from "@/lib/kernel/locale"
import { dayLabel, dayOf, minuteOfDay, momentLabel } from "@/lib/kernel/zoned"
import { requireActor } from "@/lib/platform/auth"
import { type ArrangementPageData, arrangementPageData } from "@/lib/schedule/arrangement/queries/page-data"
import {
  ARRANGE_WHAT,
  type ArrangeForm,
  type ArrangeWhat,
  usualFor,
  usualHours,
} from "@/lib/schedule/arrangement/rules/from-plan/asked"
import { inConflict, placeable } from "@/lib/schedule/arrangement/rules/from-plan/candidates"
import { ArrangeDesk } from "./_components/arrange-desk"
import { UndoNote } from "./_components/undo-note"
import { applyArrangementAction, undoArrangementAction } from "./actions"

export async function generateMetadata() {
  return { title: (await getTranslations("arrangement"))("title") }
}

/** The form as it opens: repair where something is in conflict, else everything. */
function initialForm(
  { plan, findings, event }: ArrangementPageData,
  asked: Record<string, string | undefined>,
): ArrangeForm {
  const known = ARRANGE_WHAT.find((what) => what === asked.what)
  const what: ArrangeWhat = known ?? (inConflict(plan, findings).length > 0 ? "repair" : "all")
  const hours = usualHours(plan, (minute) => minuteOfDay(fromMinutes(minute), plan.zone))
  const days = eventDays(event).map((day) => day.iso)
  return {
    what,
    chosen: plan.meetings.some((meeting) => meeting.id === asked.meeting) ? [asked.meeting ?? ""] : [],
    loss: {
      roomId: asked.room ?? "",
      day: days.find((day) => day === asked.day) ?? days[0] ?? "",
      from: "08:00",
      to: "12:00",
    },
    ...usualFor(what),
    days,
    dayFrom: hours.from,
    dayTo: hours.to,
    rooms: plan.rooms.filter((room) => room.bookable !== false).map((room) => room.id),
    breakMinutes: 10,
    keepOrder: true,
    sameVenue: true,
    keepMeals: true,
    compact: false,
  }
}

export default async function ArrangePage({
  params,
  searchParams,
}: {
  params: Promise<{ eventId: string }>
  searchParams: Promise<{ what?: string; room?: string; day?: string; meeting?: string }>
}) {
  const actor = await requireActor()
  const { eventId } = await params
  const [pageData, locale, asked, t] = await Promise.all([
    arrangementPageData(actor, eventId),
    getLocale(),
    searchParams,
    getTranslations("arrangement"),
  ])
  if (!pageData) notFound()
  const { plan, undoable } = pageData
  const others = plan.meetings.flatMap(({ from }) => (from === null ? [] : [dayOf(fromMinutes(from), plan.zone)]))
  const days = eventDays(pageData.event, others).map((day) => ({
    ...day,
    label: dayLabel(fromMinutes(day.from), plan.zone, locale as Locale),
  }))
  return (
    <>
      <PageHead
        title={t("title")}
        lead={t("lead")}
        actions={<LinkButton href={`/events/${eventId}/schedule`}>{t("back")}</LinkButton>}
      />
      {undoable ? (
        <UndoNote
          eventId={eventId}
          meetings={undoable.meetings}
          name={undoable.actorName}
          at={momentLabel(undoable.at, plan.zone, locale as Locale)}
          undo={undoArrangementAction}
        />
      ) : null}
      {placeable(plan).length === 0 || plan.rooms.length === 0 ? (
        <Panel>
          <EmptyState
            title={t("empty.title")}
            action={<LinkButton href={`/events/${eventId}/schedule`}>{t("back")}</LinkButton>}
          >
            {t("empty.body")}
          </EmptyState>
        </Panel>
      ) : (
        <ArrangeDesk
          eventId={eventId}
          // Needs of single persons are not this page's business.
          plan={{ ...plan, participants: plan.participants.map(openPart) }}
          findings={pageData.findings}
          days={days}
          initial={initialForm(pageData, asked)}
          published={pageData.published}
          publishedNumber={pageData.publishedNumber}
          bound={pageData.bound}
          actions={{ apply: applyArrangementAction, undo: undoArrangementAction }}
          editsVenues={pageData.editsVenues}
        />
      )}
    </>
  )
}
