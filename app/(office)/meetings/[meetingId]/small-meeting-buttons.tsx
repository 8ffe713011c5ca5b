import { getTranslations } from "next-intl/server"
import type { ReactNode } from "react"
import { LinkButton } from "@/components/ui/button"
import { More } from "@/components/ui/more"
import { stateOfMeeting } from "@/lib/core/meeting-state/queries"
import { requireActor } from "@/lib/platform/auth"
import { clock } from "@/lib/platform/clock"
import { toldIfCalledOff } from "@/lib/workflows/publishing/queries/addressees"
import { mayHoldMeetings } from "@/lib/workflows/small-meetings/policy"
import { hasGoneOut, smallMeetingFor } from "@/lib/workflows/small-meetings/queries/meeting"
import { seriesOfMeeting } from "@/lib/workflows/small-meetings/queries/series-page"
import { StepButtons } from "../../history/step-buttons"
import { CallOffButton, ReinstateButton } from "./notice-buttons"

/** What can be done with a small meeting as a whole. A meeting of a large event has only `lateChange`. */
export async function SmallMeetingButtons({ meetingId, lateChange }: { meetingId: string; lateChange: ReactNode }) {
  const actor = await requireActor()
  const [small, t] = await Promise.all([smallMeetingFor(actor, meetingId), getTranslations("smallMeetings.page")])
  if (!small) return lateChange
  const { phase } = await stateOfMeeting(meetingId)
  const isAhead = phase === "notBegun" || phase === "doorsOpen"
  const { cancelledAt, revision, title, eventId } = small.meeting
  const mayEdit = small.mayRun && phase !== "closed"
  const isEditable = mayEdit && !cancelledAt
  const repeats = Boolean((await seriesOfMeeting(actor, small, clock.now()))?.counts)
  return (
    <>
      {mayEdit ? <StepButtons area="small-meetings" eventId={eventId} /> : null}
      {mayEdit && cancelledAt ? (
        <ReinstateButton
          repeats={repeats}
          meetingId={meetingId}
          revision={revision}
          title={title}
          isOut={await hasGoneOut(eventId)}
        />
      ) : null}
      {isEditable || mayHoldMeetings(actor) ? (
        <More>
          {lateChange}
          {mayHoldMeetings(actor) ? (
            <LinkButton href={`/meetings/new?after=${meetingId}`}>{t("again")}</LinkButton>
          ) : null}
          {isEditable && isAhead ? (
            <CallOffButton
              repeats={repeats}
              meetingId={meetingId}
              revision={revision}
              title={title}
              toTell={await toldIfCalledOff(eventId)}
            />
          ) : null}
        </More>
      ) : (
        lateChange
      )}
      {isEditable ? <LinkButton href={`/meetings/${meetingId}/edit`}>{t("correct")}</LinkButton> : null}
    </>
  )
}
