"use client"

import { useRouter } from "next/navigation"
import { useTranslations } from "next-intl"
import { ActionButton, ActionForm, FormDialog } from "@/components/ui/action-form"
import { SelectField } from "@/components/ui/field"
import { namedOptions } from "@/components/ui/field-group"
import { deleteCircularAction, deleteItemAction, draftCircularAction } from "../actions"

// Actions after which another page is shown.

export function DeleteItem({ itemId, title }: { itemId: string; title: string }) {
  const t = useTranslations("followUp")
  const router = useRouter()
  const onDone = (): void => {
    router.push("/follow-up?view=open")
    router.refresh()
  }
  return (
    <FormDialog
      size="sm"
      label={t("delete")}
      lead={t("deleteLead", { title })}
      submit={t("delete")}
      action={deleteItemAction}
      fixed={{ itemId }}
      onDone={onDone}
    />
  )
}

export function DeleteCircular(seen: { month: string; revision: number }) {
  const t = useTranslations("followUp")
  const router = useRouter()
  const onDone = () => router.push("/follow-up/circulars")
  return (
    <FormDialog
      label={t("delete")}
      lead={t("circular.deleteLead")}
      submit={t("delete")}
      action={deleteCircularAction}
      fixed={seen}
      onDone={onDone}
    />
  )
}

function useOpenCircular(): (made: { month: string }) => void {
  const router = useRouter()
  return ({ month }) => router.push(`/follow-up/circulars/${month}`)
}

export function DraftButton({ month, label }: { month: string; label: string }) {
  return <ActionButton label={label} action={draftCircularAction} input={{ month }} onDone={useOpenCircular()} />
}

/** `months`: this month first. The month before is chosen, as in the ledger. */
export function DraftForm({ months }: { months: readonly { id: string; name: string }[] }) {
  const t = useTranslations("followUp")
  return (
    <ActionForm action={draftCircularAction} fixed={{}} submit={t("circular.draft")} onDone={useOpenCircular()}>
      <SelectField name="month" defaultValue={months[1]?.id} label={t("circular.ofMonth")} className="max-w-xs">
        {namedOptions(months)}
      </SelectField>
    </ActionForm>
  )
}
