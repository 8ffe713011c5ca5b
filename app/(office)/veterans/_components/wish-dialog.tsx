"use client"

import { useTranslations } from "next-intl"
import { useState } from "react"
import { PersonPicker } from "@/components/core/directory/person-picker"
import { FormDialog } from "@/components/ui/action-form"
import { TextAreaField } from "@/components/ui/field"
import { DayField } from "@/components/ui/when-field"
import { LONGEST_WISH } from "@/lib/veterans/schema/phone"
import type { WishLine } from "@/lib/veterans/schema/round"
import { saveVeteranWishAction } from "../actions"

type Props = {
  veteran: { personId: string; name: string }
  /** The day that is proposed. */
  dueDay: string
  /** The wish that is changed. */
  wish?: WishLine
  /** For a new one: the round in which it came up, and the owner who is proposed. */
  roundId?: string
  owner?: { personId: string; name: string } | null
  /** Given where a menu has opened it. */
  onClose?: () => void
}

/** Makes a task of what a veteran has asked for, or changes it. */
export function WishDialog({ veteran, dueDay, wish, roundId, owner, onClose }: Props) {
  const t = useTranslations("veterans")
  const [newId, setNewId] = useState(() => crypto.randomUUID())
  const given = wish ? wish.owner : owner && { ...owner, unit: "", post: "" }
  return (
    <FormDialog
      size="sm"
      label={t(wish ? "change" : "wish.add")}
      about={wish?.text ?? veteran.name}
      lead={t("wish.lead")}
      submit={t("save")}
      done={t("saved")}
      action={saveVeteranWishAction}
      fixed={{ wishId: wish?.id ?? newId, personId: veteran.personId, roundId }}
      onClose={onClose}
      onDone={() => setNewId(crypto.randomUUID())}
    >
      <TextAreaField name="text" label={t("wish.text")} defaultValue={wish?.text} maxLength={LONGEST_WISH} required />
      <PersonPicker single name="ownerIds" label={t("wish.owner")} given={given ? [given] : []} />
      <DayField name="dueDay" label={t("wish.due")} defaultValue={dueDay} required />
    </FormDialog>
  )
}
