import { getTranslations } from "next-intl/server"
import { AppointmentForm } from "@/components/schedule/bookings/appointment-form"
import { HoldList } from "@/components/schedule/bookings/hold-list"
import { PageHead } from "@/components/ui/page-head"
import { Panel } from "@/components/ui/panel"
import { officeSettingsOf } from "@/lib/core/office/queries/settings"
import { venuesFor } from "@/lib/core/venues/queries/rooms"
import { toMinutes } from "@/lib/kernel/interval"
import { dayOf } from "@/lib/kernel/zoned"
import { requireActor } from "@/lib/platform/auth"
import { clock } from "@/lib/platform/clock"
import { appointmentsFor } from "@/lib/schedule/bookings/queries/appointments"
import { namedPerson } from "@/lib/schedule/bookings/queries/named-person"
import { StepButtons } from "../../history/step-buttons"
import { createAppointmentAction, removeAppointmentAction } from "../actions"

export async function generateMetadata() {
  return { title: (await getTranslations("bookings"))("tabs.appointments") }
}

/** How far back and ahead the list goes, in minutes. */
const BACK = 7 * 1440
const AHEAD = 400 * 1440

export default async function AppointmentsPage({
  searchParams,
}: {
  searchParams: Promise<{ person?: string; day?: string }>
}) {
  const actor = await requireActor()
  const now = clock.now()
  const { person, day } = await searchParams
  const [appointments, venues, { zone }, given, t] = await Promise.all([
    appointmentsFor(actor, toMinutes(now) - BACK, toMinutes(now) + AHEAD),
    venuesFor(actor),
    officeSettingsOf(),
    person ? namedPerson(actor, person) : null,
    getTranslations("bookings"),
  ])
  const first = day && /^\d{4}-\d{2}-\d{2}$/.test(day) ? day : dayOf(now, zone)
  return (
    <>
      <PageHead
        title={t("tabs.appointments")}
        lead={t("appointments.lead")}
        actions={<StepButtons area="bookings" />}
      />
      <div className="flex max-w-4xl flex-col gap-4">
        <Panel title={t("appointments.new")}>
          <AppointmentForm
            venues={venues.map(({ id, name }) => ({ id, name }))}
            person={given}
            day={first}
            create={createAppointmentAction}
          />
        </Panel>
        <HoldList
          title={t("appointments.list")}
          none={t("appointments.none")}
          zone={zone}
          holds={appointments.map((appointment) => ({
            id: appointment.id,
            title: `${appointment.personName} · ${appointment.title || t("taken")}`,
            from: appointment.from,
            to: appointment.to,
            about: [appointment.venueName, appointment.note, appointment.createdByName],
            marks: [
              appointment.absent ? t("appointments.leave.title") : "",
              appointment.tentative ? t("appointments.tentative") : "",
              appointment.confidential ? t("status.confidential") : "",
            ],
            mayRemove: true,
          }))}
          remove={removeAppointmentAction}
        />
      </div>
    </>
  )
}
