import { getLocale, getTranslations } from "next-intl/server"
import type { ReactNode } from "react"
import { OfficeShell } from "@/components/shell/office-shell"
import { ReviewBar } from "@/components/workflows/review/review-bar"
import type { EventAccess } from "@/lib/core/events/queries/access"
import { eventStage } from "@/lib/core/events/queries/stage"
import { assemblyOf } from "@/lib/core/events/rules/assembly"
import { areasOff } from "@/lib/core/office/queries/areas"
import type { UserActor } from "@/lib/kernel/actor"
import type { Locale } from "@/lib/kernel/locale"
import { instantOf, shortDay } from "@/lib/kernel/zoned"
import { clock } from "@/lib/platform/clock"
import { mayReadVersions } from "@/lib/session/itineraries/policy"
import { ServerTroubles } from "./server-troubles"

/** The layout of an event's pages: its name, days and navigation. Callers check permissions. */
export async function EventFrame({
  actor,
  access: { event, membership },
  children,
}: {
  actor: UserActor
  access: EventAccess
  children: ReactNode
}) {
  const [locale, t, stage, off] = await Promise.all([
    getLocale(),
    getTranslations("events"),
    eventStage(event, clock.now()),
    areasOff(),
  ])
  const day = (iso: string) => {
    const noon = instantOf(iso, "12:00", event.zone)
    return noon ? shortDay(noon, event.zone, locale as Locale) : iso
  }
  const days =
    event.startsOn === event.endsOn
      ? day(event.startsOn)
      : t("list.span", { from: day(event.startsOn), to: day(event.endsOn) })
  return (
    <OfficeShell
      actor={actor}
      areasOff={off}
      event={{ id: event.id, shortTitle: event.shortTitle, days, stage, membership, assembly: assemblyOf(event) }}
    >
      <ServerTroubles actor={actor} />
      {children}
      {mayReadVersions(actor) ? <ReviewBar eventId={event.id} drawing={crypto.randomUUID()} /> : null}
    </OfficeShell>
  )
}
