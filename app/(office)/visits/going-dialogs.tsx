"use client"

import { useRouter } from "next/navigation"
import { useTranslations } from "next-intl"
import { FormDialog } from "@/components/ui/action-form"
import type { VisitKind } from "@/lib/logistics/visits/schema"
import { createVisitAction, deleteVisitAction } from "./actions"
import { VisitFields } from "./visit-fields"

// Dialogs after which the user is on another page.

export function NewVisit({ kind }: { kind: VisitKind }) {
  const t = useTranslations("visits")
  const router = useRouter()
  return (
    <FormDialog
      label={t(`new.${kind}`)}
      tone={kind === "reception" ? "primary" : "plain"}
      action={createVisitAction}
      fixed={{ kind }}
      submit={t("save")}
      onDone={({ eventId }) => router.push(`/visits/${eventId}`)}
    >
      <VisitFields kind={kind} />
    </FormDialog>
  )
}

export function DeleteVisit({ eventId }: { eventId: string }) {
  const t = useTranslations("visits")
  const router = useRouter()
  return (
    <FormDialog
      label={t("delete")}
      lead={t("deleteLead")}
      tone="danger"
      action={deleteVisitAction}
      fixed={{ eventId }}
      submit={t("delete")}
      onDone={() => router.replace("/visits")}
    />
  )
}
