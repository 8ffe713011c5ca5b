"use client"

import { useRouter } from "next/navigation"
import { useTranslations } from "next-intl"
import { useState } from "react"
import { ActionButton, ActionForm, FormDialog } from "@/components/ui/action-form"
import { Dialog } from "@/components/ui/dialog"
import { TextAreaField } from "@/components/ui/field"
import { LONGEST_HEALTH } from "@/lib/veterans/schema/veteran"
import type { HealthLook } from "@/lib/veterans/store/health"
import { deleteVeteranAction, lookAtHealthAction, saveHealthAction } from "../../actions"

/** The page carries no health remarks. Each press fetches them and is logged, and closing the dialog forgets them. */
export function HealthRemarks({ personId }: { personId: string }) {
  const t = useTranslations("veterans")
  const [look, setLook] = useState<HealthLook | null>(null)
  return (
    <>
      <ActionButton label={t("health.look")} action={lookAtHealthAction} input={{ personId }} onDone={setLook} />
      <Dialog open={look !== null} onClose={() => setLook(null)} title={t("fields.health")} lead={t("health.lead")}>
        {look ? (
          <ActionForm
            action={saveHealthAction}
            fixed={{ personId, seen: look.seen }}
            submit={t("save")}
            done={t("saved")}
            onDone={() => setLook(null)}
          >
            <TextAreaField
              hideLabel
              name="text"
              label={t("fields.health")}
              rows={6}
              defaultValue={look.text}
              maxLength={LONGEST_HEALTH}
              autoComplete="off"
            />
          </ActionForm>
        ) : null}
      </Dialog>
    </>
  )
}

export function DeleteVeteranDialog({ personId }: { personId: string }) {
  const t = useTranslations("veterans")
  const router = useRouter()
  return (
    <FormDialog
      tone="danger"
      label={t("delete")}
      lead={t("roll.deleteLead")}
      submit={t("delete")}
      action={deleteVeteranAction}
      fixed={{ personId }}
      onDone={() => router.push("/veterans")}
    />
  )
}
