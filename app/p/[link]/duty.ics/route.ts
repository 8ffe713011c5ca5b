import { delegateByToken } from "@/lib/core/accounts/store/delegates"
import { shiftsOf } from "@/lib/day/duty/queries"
import { fromMinutes } from "@/lib/kernel/interval"
import { clock } from "@/lib/platform/clock"
import type { IcsEntry } from "@/lib/platform/ics"
import { writeIcs } from "@/lib/platform/ics"
import { wordsFor } from "@/lib/platform/messages"
import { route } from "@/lib/platform/route"
import { eventOfHelper } from "@/lib/session/tasks/queries/staff"
/** Somebody's shifts as a calendar. One that is swapped away leaves it. */
export const GET = route({}, async (_: Request, { params }: { params: Promise<{ link: string }> }) => {
  const delegate = await delegateByToken((await params).link, "duty")
  if (!delegate) return new Response(null, { status: 404 })
  const event = await eventOfHelper(delegate)
  const t = wordsFor(delegate.language, "duty")
  const entries = (event ? await shiftsOf(event) : [])
    .filter(({ holderId }) => holderId === delegate.participationId)
    .map(
      (shift): IcsEntry => ({
        uid: `shift-${shift.id}@huiwu`,
        sequence: shift.revision,
        start: fromMinutes(shift.from),
        end: fromMinutes(shift.to),
        stamp: clock.now(),
        alarmMinutes: 60,
        title: t(`roles.${shift.role}`),
        place: event?.shortTitle ?? "",
        text: shift.provisional ? t("provisional") : "",
        kind: t("title"),
        cancelled: false,
      }),
    )
  return new Response(writeIcs(t("mine"), entries), {
    headers: { "Content-Type": "text/calendar; charset=utf-8", "Cache-Control": "private, no-cache" },
  })
})
