import type { Metadata } from "next"
import { notFound } from "next/navigation"
import { getLocale, getTranslations } from "next-intl/server"
import type { ReactElement } from "react"
import { remindAction } from "@/app/(office)/events/[eventId]/notices/actions"
import { Places } from "@/app/(office)/events/[eventId]/people/units/places"
import { StepButtons } from "@/app/(office)/history/step-buttons"
import { ClosedNote } from "@/components/core/meeting-state/closed-note"
import { RemindButton } from "@/components/core/notices/remind-button"
import { LinkButton } from "@/components/ui/button"
import { More } from "@/components/ui/more"
import { mayTakeFiles } from "@/lib/core/events/policy"
import { maySendNotices } from "@/lib/core/notices/policy"
import type { Locale } from "@/lib/kernel/locale"
import { requireActor } from "@/lib/platform/auth"
import { clock } from "@/lib/platform/clock"
import { loadReminderPreview } from "@/lib/workflows/placeholders/queries/reminder"
import { countsText } from "@/lib/workflows/placeholders/rules/counts-text"
import { smallMeetingFor } from "@/lib/workflows/small-meetings/queries/meeting"
import { unitPaperPath } from "@/lib/workflows/small-meetings/schema/unit-papers"
import { loadUnitTable } from "@/lib/workflows/unit-table/queries/table"
import { MeetingFrame } from "../meeting-frame"

const PAPERS = ["list", "sign-in", "absences", "reasons"] as const
const FORMATS = ["pdf", "docx", "xlsx"] as const

export async function generateMetadata(): Promise<Metadata> {
  return { title: (await getTranslations("unitTable"))("title") }
}

async function PrintMenu({ meetingId }: { meetingId: string }): Promise<ReactElement> {
  const t = await getTranslations("unitTable.print")
  return (
    <More label={t("label")}>
      {PAPERS.map((paper) => (
        <div key={paper} className="flex items-center gap-3 px-3.5 py-1 text-sm">
          <span className="flex-1">{t(`papers.${paper}`)}</span>
          {FORMATS.map((format) => (
            <a
              key={format}
              href={unitPaperPath(meetingId, paper, format)}
              target="_blank"
              rel="noopener"
              aria-label={`${t(`formats.${format}`)} · ${t(`papers.${paper}`)}`}
              className="!w-auto !px-0 py-1 !text-blue"
            >
              {t(`formats.${format}`)}
            </a>
          ))}
        </div>
      ))}
    </More>
  )
}

export default async function MeetingUnitsPage({
  params,
}: {
  params: Promise<{ meetingId: string }>
}): Promise<ReactElement> {
  const { meetingId } = await params
  const actor = await requireActor()
  const small = (await smallMeetingFor(actor, meetingId)) ?? notFound()
  const { event } = small
  const table = (await loadUnitTable(actor, event.id, clock.now())) ?? notFound()
  const t = await getTranslations("unitTable")
  const notice = await getTranslations("smallMeetings.notice")
  const mayInvite = small.mayRun && !table.isClosed && !small.meeting.cancelledAt
  const preview = await loadReminderPreview(event, clock.now(), (await getLocale()) as Locale)
  const maySend = maySendNotices(actor, small.membership)
  const actions = (
    <>
      <StepButtons area="placeholders" eventId={event.id} />
      {preview.owing.length > 0 && table.may.name ? (
        <RemindButton eventId={event.id} noticeId={null} preview={preview} maySend={maySend} remind={remindAction} />
      ) : null}
      {mayTakeFiles(actor) ? <PrintMenu meetingId={meetingId} /> : null}
      {mayInvite ? <LinkButton href={`/meetings/${meetingId}/edit`}>{notice("addPeople")}</LinkButton> : null}
    </>
  )
  return (
    <MeetingFrame meetingId={meetingId} tab="units" summary={countsText(table.rows, t)} actions={actions}>
      {table.isClosed && small.mayRun ? <ClosedNote meetingId={meetingId} /> : null}
      <Places actor={actor} table={table} />
    </MeetingFrame>
  )
}
