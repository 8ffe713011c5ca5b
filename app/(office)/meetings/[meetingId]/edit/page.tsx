import type { Metadata } from "next"
import { notFound, redirect } from "next/navigation"
import { getTranslations } from "next-intl/server"
import { z } from "zod"
import { ClosedNote } from "@/components/core/meeting-state/closed-note"
import { PageHead } from "@/components/ui/page-head"
import { stateOfMeeting } from "@/lib/core/meeting-state/queries"
import { requireActor } from "@/lib/platform/auth"
import { clock } from "@/lib/platform/clock"
import { countSettledSeats } from "@/lib/seating/queries/settled"
import { SERIES_SCOPES } from "@/lib/session/series/schema"
import { formChoices } from "@/lib/workflows/small-meetings/queries/choices"
import { hasGoneOut, smallMeetingFor } from "@/lib/workflows/small-meetings/queries/meeting"
import { seriesOfMeeting } from "@/lib/workflows/small-meetings/queries/series-page"
import { formOfMeeting } from "@/lib/workflows/small-meetings/queries/start"
import { MeetingForm } from "../../_form/meeting-form"

const asked = z.object({ scope: z.enum(SERIES_SCOPES).catch("one") })

export async function generateMetadata(): Promise<Metadata> {
  return { title: (await getTranslations("smallMeetings"))("page.correct") }
}

export default async function CorrectMeetingPage({
  params,
  searchParams,
}: {
  params: Promise<{ meetingId: string }>
  searchParams: Promise<unknown>
}) {
  const actor = await requireActor()
  const { meetingId } = await params
  const small = await smallMeetingFor(actor, meetingId)
  if (!small?.mayRun) notFound()
  const { title, revision, cancelledAt, eventId } = small.meeting
  if (cancelledAt) redirect(`/meetings/${meetingId}`)
  const [form, choices, isOut, { phase }, settledSeats, t] = await Promise.all([
    formOfMeeting(actor, small),
    formChoices(actor),
    hasGoneOut(eventId),
    stateOfMeeting(meetingId),
    countSettledSeats(eventId, meetingId),
    getTranslations("smallMeetings"),
  ])
  const head = await seriesOfMeeting(actor, small, clock.now())
  const series = head
    ? { rule: head.rule, counts: head.counts, isOpenEnded: head.isOpenEnded, ...asked.parse(await searchParams) }
    : undefined
  return (
    <>
      <PageHead title={t("page.correct")} lead={title} />
      {phase === "closed" ? (
        <ClosedNote meetingId={meetingId} />
      ) : (
        <MeetingForm
          start={{ form, after: "", bookingId: "" }}
          choices={choices}
          corrects={{ meetingId, revision, isOut, settledSeats, series }}
        />
      )}
    </>
  )
}
