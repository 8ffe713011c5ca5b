"use client"

import { useTranslations } from "next-intl"
import { type ComponentProps, type ReactElement, useState } from "react"
import { TextAreaField } from "@/components/ui/field"
import {
  canJoinOnline,
  editJoinDetails,
  filledJoinDetails,
  type JoinDetails,
  type SomeJoinDetails,
} from "@/lib/kernel/joining/details"
import { extractJoinDetails, LONGEST_INVITATION } from "@/lib/kernel/joining/invitation"
import { officeProfile } from "@/lib/kernel/office-profile"

type Props = Pick<ComponentProps<typeof TextAreaField>, "label" | "hint" | "error" | "className" | "maxLength"> & {
  value: SomeJoinDetails & { readonly note: string }
  onChange: (change: Partial<JoinDetails> & { note: string }) => void
}

/** A meeting's remarks, which are printed. Joining details that are pasted or typed into them go to their own fields. */
export function RemarksField({ value, onChange, hint, ...field }: Props): ReactElement {
  const t = useTranslations("joining")
  const [hasMoved, setHasMoved] = useState(false)
  const move = (text: string, known: SomeJoinDetails): boolean => {
    const found =
      text.length <= LONGEST_INVITATION &&
      extractJoinDetails(text, known.joinUrl ?? "", officeProfile().country, canJoinOnline(known), known)
    if (!found) return false
    onChange({ ...editJoinDetails(value, filledJoinDetails(found.details)), note: found.rest })
    setHasMoved(true)
    return true
  }
  return (
    <TextAreaField
      {...field}
      hint={hasMoved ? t("movedFromRemarks") : hint}
      value={value.note}
      onChange={({ target }) => onChange({ note: target.value })}
      onPaste={(event) => {
        const { selectionStart, selectionEnd } = event.currentTarget
        const pasted = event.clipboardData.getData("text")
        if (move(value.note.slice(0, selectionStart) + pasted + value.note.slice(selectionEnd), {}))
          event.preventDefault()
      }}
      onBlur={() => move(value.note, value)}
    />
  )
}
