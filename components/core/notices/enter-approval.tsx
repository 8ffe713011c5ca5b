"use client"

import { useTranslations } from "next-intl"
import { useState } from "react"
import { FormDialog } from "@/components/ui/action-form"
import { LinkButton } from "@/components/ui/button"
import { ApproverField } from "./approver-field"
import type { DecideAction, ListedRequest } from "./types"

type Props = { eventId: string; request: ListedRequest; decide: DecideAction }

/** Enters an approval that a leader has given on paper or by word. */
export function EnterApproval({ eventId, request, decide }: Props) {
  const t = useTranslations("notices")
  const [decidedBy, setDecidedBy] = useState("")
  if (request.desk)
    return (
      <LinkButton size="sm" href={request.desk} aria-label={`${t("enterApproval")} · ${request.name}`}>
        {t("enterApproval")}
      </LinkButton>
    )
  return (
    <FormDialog
      label={t("enterApproval")}
      about={request.name}
      lead={t("enterApprovalLead")}
      size="sm"
      submit={t("enterApproval")}
      done={t("approved")}
      action={decide}
      fixed={{ presenceId: request.id, decision: "APPROVED", decidedBy }}
    >
      <ApproverField
        eventId={eventId}
        name="decidedBy"
        label={t("approvedBy")}
        required
        value={decidedBy}
        onChange={setDecidedBy}
      />
    </FormDialog>
  )
}
