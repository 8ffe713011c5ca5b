"use client"

import { useTranslations } from "next-intl"
import type { ReactNode } from "react"
import { Importer } from "@/components/core/imports/importer"
import { ProgrammePreview } from "@/components/schedule/board/calendar/programme-preview"
import { Panel } from "@/components/ui/panel"
import { confirmScheduleAction, previewScheduleAction } from "./actions"

/** The import of a schedule, whose preview draws the sessions as the board will. `children`: the past imports. */
export function ScheduleImporter({ eventId, children }: { eventId: string; children: ReactNode }): ReactNode {
  const t = useTranslations("schedule")
  const exchange = useTranslations("exchange")
  return (
    <Importer
      title={t("import")}
      lead={exchange("lead")}
      back={{ href: `/events/${eventId}/schedule`, label: t("importing.back") }}
      accept=".xml,.json,.ics"
      preview={previewScheduleAction}
      confirm={confirmScheduleAction}
      to={{ eventId }}
      picture={({ timetable }) =>
        timetable?.sessions.length ? (
          <Panel title={exchange("onBoard", { count: timetable.sessions.length })} padded>
            <ProgrammePreview {...timetable} />
          </Panel>
        ) : null
      }
    >
      {children}
    </Importer>
  )
}
