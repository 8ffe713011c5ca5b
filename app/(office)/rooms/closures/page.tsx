import { getTranslations } from "next-intl/server"
import { ClosureForm } from "@/components/schedule/bookings/closure-form"
import { HoldList } from "@/components/schedule/bookings/hold-list"
import { PageHead } from "@/components/ui/page-head"
import { Panel } from "@/components/ui/panel"
import { officeSettingsOf } from "@/lib/core/office/queries/settings"
import { canEditVenues } from "@/lib/core/venues/queries/access"
import { venuesFor } from "@/lib/core/venues/queries/rooms"
import { toMinutes } from "@/lib/kernel/interval"
import { dayOf } from "@/lib/kernel/zoned"
import { requireActor } from "@/lib/platform/auth"
import { clock } from "@/lib/platform/clock"
import { mayCloseRoom } from "@/lib/schedule/bookings/policy"
import { closuresFor } from "@/lib/schedule/bookings/queries/appointments"
import { createClosureAction, removeClosureAction } from "../actions"
import { roomNames } from "../room-names"

export async function generateMetadata() {
  return { title: (await getTranslations("bookings"))("tabs.closures") }
}

/** How far back and ahead the list goes, in minutes. */
const BACK = 30 * 1440
const AHEAD = 400 * 1440

export default async function ClosuresPage({ searchParams }: { searchParams: Promise<{ room?: string }> }) {
  const actor = await requireActor()
  const now = clock.now()
  const minute = toMinutes(now)
  const [closures, venues, editor, { zone }, t, { room }] = await Promise.all([
    closuresFor(actor, minute - BACK, minute + AHEAD),
    venuesFor(actor),
    canEditVenues(actor),
    officeSettingsOf(),
    getTranslations("bookings"),
    searchParams,
  ])
  const own = venues
    .map((venue) => ({
      ...venue,
      rooms: venue.rooms.filter(({ keeperId }) => mayCloseRoom(actor, editor, keeperId ?? null)),
    }))
    .filter((venue) => venue.rooms.length > 0)
  const names = roomNames(venues.flatMap((venue) => venue.rooms))
  return (
    <>
      <PageHead title={t("tabs.closures")} lead={t("closures.lead")} />
      <div className="flex max-w-4xl flex-col gap-4">
        {own.length > 0 ? (
          <Panel title={t("closures.new")}>
            <ClosureForm venues={own} roomId={room ?? ""} day={dayOf(now, zone)} create={createClosureAction} />
          </Panel>
        ) : null}
        <HoldList
          title={t("closures.list")}
          none={t("closures.none")}
          zone={zone}
          holds={closures.map((closure) => ({
            ...closure,
            about: [names[closure.roomId] ?? "", closure.note, closure.createdByName],
            marks: [closure.contested ? t("looks.contested") : "", closure.to <= minute ? t("closures.over") : ""],
            mayRemove: closure.mayRemove,
          }))}
          remove={removeClosureAction}
        />
      </div>
    </>
  )
}
