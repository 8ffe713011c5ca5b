"use client"

import { useTranslations } from "next-intl"
import type { ReactNode } from "react"
import { TextField } from "@/components/ui/field"
import type { LateChangeView } from "@/lib/seating/schema/change"

export type LeaveGrounds = { readonly reason: string; readonly approvedBy: string }

type Props = {
  leave: NonNullable<LateChangeView["leave"]>
  grounds: LeaveGrounds
  onChange: (grounds: LeaveGrounds) => void
}

/** Says that a change enters leave, and asks for what the event's rules require. */
export function LeaveFields({ leave, grounds, onChange }: Props): ReactNode {
  const t = useTranslations("seatChange")
  const { count, mayEnter, needsReason, needsApprover } = leave
  return (
    <div className="grid gap-2 border-line-2 border-b px-4 py-3">
      <p className="m-0 text-ink-2 text-sm">{mayEnter ? t("leave.entered", { count }) : t("leave.notAllowed")}</p>
      {mayEnter && needsReason ? (
        <TextField
          name="reason"
          label={t("leave.reason")}
          maxLength={500}
          value={grounds.reason}
          onChange={({ target }) => onChange({ ...grounds, reason: target.value })}
        />
      ) : null}
      {mayEnter && needsApprover ? (
        <TextField
          name="approvedBy"
          label={t("leave.approvedBy")}
          maxLength={50}
          value={grounds.approvedBy}
          onChange={({ target }) => onChange({ ...grounds, approvedBy: target.value })}
        />
      ) : null}
    </div>
  )
}
