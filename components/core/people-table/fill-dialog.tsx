"use client"

import { useTranslations } from "next-intl"
import { type ReactElement, useState } from "react"
import { Button } from "@/components/ui/button"
import { Dialog } from "@/components/ui/dialog"
import { SelectField } from "@/components/ui/field"
import type { AddedColumn } from "@/lib/core/people/schema/columns"
import { AddedControl } from "./added-control"

type Props = {
  count: number
  busy: boolean
  columns: readonly AddedColumn[]
  onClose: () => void
  onSave: (column: string, values: readonly string[]) => void
}

const firstValues = (column?: AddedColumn): string[] =>
  column?.editor === "one" ? [column.options?.[0]?.value ?? ""] : []

/** Gives all selected people the same value in one added column. */
export function FillDialog({ count, busy, columns, onClose, onSave }: Props): ReactElement {
  const t = useTranslations("people")
  const [column, setColumn] = useState(columns[0])
  const [values, setValues] = useState<readonly string[]>(firstValues(column))
  return (
    <Dialog
      open
      onClose={onClose}
      title={t("bulk.title", { count })}
      footer={
        <Button tone="primary" busy={busy} onClick={() => column && onSave(column.id, values)}>
          {t("bulk.save", { count })}
        </Button>
      }
    >
      <div className="grid gap-3">
        <SelectField
          label={t("bulk.column")}
          value={column?.id}
          onChange={({ target }) => {
            const next = columns.find(({ id }) => id === target.value)
            setColumn(next)
            setValues(firstValues(next))
          }}
        >
          {columns.map(({ id, label }) => (
            <option key={id} value={id}>
              {label}
            </option>
          ))}
        </SelectField>
        {column ? <AddedControl {...{ column, values }} label={column.label} onChange={setValues} /> : null}
      </div>
    </Dialog>
  )
}
