import type { Metadata } from "next"
import { notFound } from "next/navigation"
import { getTranslations } from "next-intl/server"
import { z } from "zod"
import { PageHead } from "@/components/ui/page-head"
import { idInput } from "@/lib/core/events/schema"
import { requireActor } from "@/lib/platform/auth"
import { clock } from "@/lib/platform/clock"
import { mayHoldMeetings } from "@/lib/workflows/small-meetings/policy"
import { formChoices } from "@/lib/workflows/small-meetings/queries/choices"
import { formStart } from "@/lib/workflows/small-meetings/queries/start"
import { startOfLine } from "@/lib/workflows/year/queries/meeting-form"
import { MeetingForm } from "../_form/meeting-form"

const someId = idInput.optional().catch(undefined)
const startsFrom = z.object({ body: someId, after: someId, booking: someId, line: someId })

export async function generateMetadata(): Promise<Metadata> {
  return { title: (await getTranslations("smallMeetings"))("new") }
}

export default async function NewMeetingPage({ searchParams }: { searchParams: Promise<unknown> }) {
  const actor = await requireActor()
  if (!mayHoldMeetings(actor)) notFound()
  const asked = startsFrom.parse(await searchParams)
  const [start, choices, t] = await Promise.all([
    asked.line ? startOfLine(actor, asked.line, clock.now()) : formStart(actor, asked),
    formChoices(actor),
    getTranslations("smallMeetings"),
  ])
  if (!start) notFound()
  return (
    <>
      <PageHead
        title={t("new")}
        lead={t(start.after ? "form.leadAfter" : start.bookingId ? "form.leadBooking" : "form.lead")}
      />
      <MeetingForm key={JSON.stringify(asked)} start={start} choices={choices} />
    </>
  )
}
