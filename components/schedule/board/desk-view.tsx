"use client"

import { useTranslations } from "next-intl"
import { memo, type ReactNode } from "react"
import { PeopleBoard } from "@/components/schedule/people-board/people-board"
import { LinkButton } from "@/components/ui/button"
import { EmptyState, Panel } from "@/components/ui/panel"
import { DayView } from "./day-view"
import { MeetingList } from "./meeting-list"
import type { Scene, View } from "./scene"
import { WeekBoard } from "./week-board"
import { WeekGrid } from "./week-grid"

/** Renders the selected view of the schedule. Dialogs, announcements and the undo buttons do not render it again. */
export const DeskView = memo(function SelectedView({ view, ...scene }: Scene & { view: View }): ReactNode {
  const t = useTranslations("schedule")
  const board = useTranslations("board")
  const onOpen = (meetingId: string) => scene.open({ what: "panel", meetingId })
  const isEmpty = scene.plan.meetings.length === 0
  // An empty calendar is where the first session is drawn.
  if (view === "day" && (!isEmpty || (scene.editable && !scene.narrow)))
    return (
      <>
        {isEmpty ? (
          <p className="mt-0 mb-3 flex flex-wrap items-center gap-3">
            <strong>{t("none")}</strong> {board("dragToAdd")}
            <LinkButton size="sm" href={`/events/${scene.eventId}/schedule/import`}>
              {t("import")}
            </LinkButton>
          </p>
        ) : null}
        <DayView scene={scene} />
      </>
    )
  if (isEmpty)
    return (
      <Panel>
        <EmptyState
          title={t("none")}
          action={
            scene.editable ? (
              <LinkButton href={`/events/${scene.eventId}/schedule/import`}>{t("import")}</LinkButton>
            ) : null
          }
        >
          {t("noneBody")}
        </EmptyState>
      </Panel>
    )
  switch (view) {
    case "week":
      return scene.narrow ? (
        <WeekGrid
          meetings={scene.plan.meetings}
          venues={scene.venues}
          days={scene.days}
          findings={scene.findings}
          timeAt={scene.timeAt}
          onDay={(iso) => scene.show(iso, "day")}
          onOpen={onOpen}
        />
      ) : (
        <WeekBoard scene={scene} />
      )
    case "people":
      return <PeopleBoard scene={scene} />
    case "list":
      return (
        <MeetingList
          meetings={scene.plan.meetings}
          findings={scene.findings}
          roomName={scene.roomName}
          stampOf={scene.stampOf}
          onOpen={onOpen}
        />
      )
  }
})
