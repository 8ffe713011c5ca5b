import { getLocale, getTranslations } from "next-intl/server"
import type { ReactElement } from "react"
import { FormDialog } from "@/components/ui/action-form"
import { Panel } from "@/components/ui/panel"
import { DayAndTimeField } from "@/components/ui/when-field"
import type { EventAccess } from "@/lib/core/events/queries/access"
import { periodsFor } from "@/lib/core/leave/queries/periods"
import { isAreaOn } from "@/lib/core/office/queries/areas"
import type { Actor } from "@/lib/kernel/actor"
import type { Locale } from "@/lib/kernel/locale"
import { dayAndTime, fieldOfInstant } from "@/lib/kernel/zoned"
import { clock } from "@/lib/platform/clock"
import { ReturnButton } from "../change/_components/return-button"
import { correctLeavePeriodAction, correctListedPeriodAction } from "./actions"

type Props = { actor: Actor; access: EventAccess; participationId?: string; className?: string }

/** Since when people are on leave or on the list, with their return and the correction of these times. */
export async function PeriodsPanel({ actor, access, participationId, className }: Props): Promise<ReactElement | null> {
  const periods = await periodsFor(actor, access, clock.now(), participationId)
  if (periods.length === 0) return null
  const t = await getTranslations("presence.periods")
  const locale = (await getLocale()) as Locale
  const { id: eventId, zone, startsOn } = access.event
  const correctLead = t("correctLead", { hasLodging: String(await isAreaOn("logistics")) })
  const label = (at?: Date | null): string | undefined => (at ? dayAndTime(at, zone, locale) : undefined)
  return (
    <Panel title={t("title")} className={className}>
      <ul className="m-0 list-none p-0">
        {periods.map(({ kind, id, name, from, until, plannedEnd, mayReturn }) => (
          <li
            key={id}
            className="flex flex-wrap items-center gap-x-3 gap-y-1 border-line-2 border-b px-4 py-2.5 last:border-b-0"
          >
            <span className="min-w-48 flex-1 break-words">
              {t(`kinds.${kind}`, {
                name,
                from: label(from) ?? t("start"),
                until: label(until ?? plannedEnd) ?? t("end"),
              })}
            </span>
            {mayReturn ? <ReturnButton size="sm" {...{ eventId, id, name }} /> : null}
            <FormDialog
              size="sm"
              label={t("correct")}
              about={name}
              lead={correctLead}
              submit={t("correct")}
              done={t("corrected")}
              action={kind === "leave" ? correctLeavePeriodAction : correctListedPeriodAction}
              fixed={{ eventId, id }}
            >
              <DayAndTimeField
                name="from"
                dateAlone="startOfDay"
                label={t("from")}
                required
                defaultValue={from ? fieldOfInstant(from, zone) : `${startsOn}T00:00`}
              />
              {until ? (
                <DayAndTimeField
                  name="until"
                  dateAlone="endOfDay"
                  label={t("until")}
                  required
                  defaultValue={fieldOfInstant(until, zone)}
                />
              ) : null}
            </FormDialog>
          </li>
        ))}
      </ul>
    </Panel>
  )
}
