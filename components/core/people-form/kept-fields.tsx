"use client"

import { useTranslations } from "next-intl"
import { type ReactElement, useId } from "react"
import { TextAreaField, TextField } from "@/components/ui/field"
import { Panel } from "@/components/ui/panel"
import type { KeptField } from "@/lib/core/people/rules/kept-fields"

type Texts = ReadonlyMap<string, string>
type Props = { fields: readonly KeptField[]; edited: Texts; onChange: (edited: Texts) => void }

/** The further columns of the list, such as sign-ups. `edited`: what has been typed, by heading. */
export function KeptFields({ fields, edited, onChange }: Props): ReactElement | null {
  const t = useTranslations("people")
  const id = useId()
  if (fields.length === 0) return null
  return (
    <Panel title={t("import.keptColumns")} padded>
      <div className="grid gap-3 sm:grid-cols-2">
        {fields.map(({ heading, text, choices }, index) => {
          const field = {
            label: heading,
            // A browser suggests only what matches the present text.
            hint: choices.join(" · "),
            value: edited.get(heading) ?? text,
            onChange: ({ target }: { target: { value: string } }) =>
              onChange(new Map(edited).set(heading, target.value)),
          }
          return (
            <div key={heading}>
              {text.includes("\n") ? <TextAreaField {...field} /> : <TextField {...field} list={`${id}-${index}`} />}
              <datalist id={`${id}-${index}`}>
                {choices.map((choice) => (
                  <option key={choice} value={choice} />
                ))}
              </datalist>
            </div>
          )
        })}
      </div>
    </Panel>
  )
}
