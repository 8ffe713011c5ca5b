"use client"

import { useTranslations } from "next-intl"
import { type ReactElement, type ReactNode, useId } from "react"
import { Button } from "@/components/ui/button"
import { Dialog } from "@/components/ui/dialog"
import { TextField } from "@/components/ui/field"

type Props = {
  title: string
  lead?: ReactNode
  confirm: string
  busy?: boolean
  disabled?: boolean
  onClose: () => void
  onSubmit: (fields: FormData) => void
  children: ReactNode
}

/** A dialog whose fields go to the page rather than straight to a server action. Enter confirms it, and invalid fields stop it. */
export function FieldsDialog({
  title,
  lead,
  confirm,
  busy,
  disabled,
  onClose,
  onSubmit,
  children,
}: Props): ReactElement {
  const t = useTranslations("shell")
  const id = useId()
  const footer = (
    <>
      <Button onClick={onClose}>{t("cancel")}</Button>
      <Button tone="primary" type="submit" form={id} {...{ busy, disabled }}>
        {confirm}
      </Button>
    </>
  )
  return (
    <Dialog open {...{ title, lead, footer, onClose }}>
      <form
        id={id}
        method="post"
        className="grid gap-3"
        onSubmit={(event) => {
          event.preventDefault()
          onSubmit(new FormData(event.currentTarget))
        }}
      >
        {children}
      </form>
    </Dialog>
  )
}

type NumberProps = { label: string; name: string; value: number; min: number; max: number; isWhole?: boolean }

export const NumberField = ({ value, isWhole, ...field }: NumberProps): ReactElement => (
  <TextField
    {...field}
    type="number"
    required
    step={isWhole ? 1 : "any"}
    defaultValue={Math.round(value * 100) / 100}
  />
)

export const numberIn = (fields: FormData, name: string): number => Number(fields.get(name))

/** A seat unit is the width of a chair. */
const METRES_PER_UNIT = 0.5

/** A length in metres. Its value and limits are given in seat units. */
export const LengthField = ({ value, min, max, ...field }: Omit<NumberProps, "isWhole">): ReactElement => (
  <NumberField {...field} value={value * METRES_PER_UNIT} min={min * METRES_PER_UNIT} max={max * METRES_PER_UNIT} />
)

/** What a `LengthField` holds, in seat units. */
export const lengthIn = (fields: FormData, name: string): number => numberIn(fields, name) / METRES_PER_UNIT
