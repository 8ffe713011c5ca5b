"use client"

import { useTranslations } from "next-intl"
import type { ReactElement } from "react"
import { JoinFields } from "@/components/core/meetings/join-fields"
import { CheckField } from "@/components/ui/field"
import { Link } from "@/components/ui/link"
import { hasJoinDetails } from "@/lib/kernel/joining/details"
import { pick } from "@/lib/kernel/pick"
import type { MeetingForm } from "@/lib/workflows/small-meetings/schema"
import type { ChangeForm } from "./use-kept-form"

type Props = { form: MeetingForm; error?: string; isBooking: boolean; change: ChangeForm }

/** The joining details, and whether those in the room get seats, or else what only a booking has. */
export function OnlineFields({ form, error, isBooking, change }: Props): ReactElement {
  const t = useTranslations("smallMeetings.form")
  return (
    <div className="mt-3 grid gap-3">
      <JoinFields
        value={form}
        onChange={change}
        hint={isBooking && hasJoinDetails(form) ? t("joinUrlUnused") : undefined}
        isRefused={Boolean(error)}
      />
      {isBooking ? (
        <>
          <CheckField
            label={t("restricted")}
            checked={form.restricted ?? false}
            onChange={({ target }) => change({ restricted: target.checked })}
          />
          <Link
            href={`/rooms/new?${new URLSearchParams({ room: form.roomId, ...pick(form, ["day", "from", "to"]) })}`}
            className="justify-self-start py-0.5 text-[14px] text-blue"
          >
            {t("bookingDetails")}
          </Link>
        </>
      ) : null}
      {form.roomId === "" || isBooking ? null : (
        <CheckField
          label={t("assignsSeats")}
          checked={form.assignsSeats !== false}
          onChange={({ target }) => change({ assignsSeats: target.checked })}
        />
      )}
    </div>
  )
}
