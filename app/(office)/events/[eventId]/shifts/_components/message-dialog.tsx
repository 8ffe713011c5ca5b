"use client"

import { useTranslations } from "next-intl"
import type { ReactElement } from "react"
import { FormDialog } from "@/components/ui/action-form"
import { TextAreaField } from "@/components/ui/field"
import { ROTA_LIMITS } from "@/lib/session/shifts/schema"
import { writeToHelpersAction } from "../actions"

/** Writes to all helpers or, with the number of those who are `unconfirmed`, reminds these. */
export function MessageDialog({ eventId, unconfirmed }: { eventId: string; unconfirmed?: number }): ReactElement {
  const t = useTranslations("shifts.message")
  return (
    <FormDialog
      label={unconfirmed ? t("remind", { count: unconfirmed }) : t("write")}
      lead={t(unconfirmed ? "remindLead" : "writeLead")}
      action={writeToHelpersAction}
      fixed={{ eventId, onlyUnconfirmed: Boolean(unconfirmed) }}
      submit={t("send")}
      done={t("done")}
    >
      <TextAreaField
        name="text"
        label={t("text")}
        required
        rows={4}
        maxLength={ROTA_LIMITS.instructions}
        defaultValue={unconfirmed ? t("reminder") : ""}
      />
    </FormDialog>
  )
}
