"use client"

import type { ReactElement } from "react"
import { ConfirmDialog } from "@/components/ui/dialog"
import { useSeatingWords } from "./use-words"

type Props = {
  open: boolean
  seats: readonly { readonly locked: boolean }[]
  busy: boolean
  onClose: () => void
  onConfirm: () => void
}

/** Asks before every seat that is not locked is emptied. */
export function ClearPlanDialog({ seats, ...dialog }: Props): ReactElement {
  const { t } = useSeatingWords()
  const locked = seats.filter((seat) => seat.locked).length
  const count = seats.length - locked
  return (
    <ConfirmDialog {...dialog} title={t("clear.title")} confirm={t("clear.confirm", { count })}>
      {t("clear.text", { count, locked })}
    </ConfirmDialog>
  )
}

/** Asks before the plan is deleted. */
export function RemovePlanDialog({ seats, ...dialog }: Props): ReactElement {
  const { t } = useSeatingWords()
  return (
    <ConfirmDialog {...dialog} danger title={t("remove.title")} confirm={t("remove.confirm")}>
      {t("remove.text", { count: seats.length })}
    </ConfirmDialog>
  )
}
