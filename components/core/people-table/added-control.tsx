"use client"

import type { ReactElement } from "react"
import { inputClass } from "@/components/ui/field"
import type { AddedColumn } from "@/lib/core/people/schema/columns"

type Props = {
  column: AddedColumn
  label: string
  values: readonly string[]
  onChange: (values: readonly string[]) => void
  autoFocus?: boolean
}

type Option = NonNullable<AddedColumn["options"]>[number]
const optionText = ({ label, hint }: Option): string => (hint ? `${label} · ${hint}` : label)

/** The control of an added column, in a cell or for many rows. */
export function AddedControl({
  column: { editor, options = [], hint },
  label,
  values,
  onChange,
  autoFocus,
}: Props): ReactElement {
  if (editor === "several")
    return (
      <fieldset aria-label={label} className="m-0 grid gap-1 border-0 p-0">
        {options.map((option, at) => (
          <label key={option.value} className="flex min-h-6 items-center gap-2 whitespace-nowrap">
            <input
              type="checkbox"
              // biome-ignore lint/a11y/noAutofocus: the user has just opened the cell
              autoFocus={autoFocus && at === 0}
              checked={values.includes(option.value)}
              onChange={({ target }) =>
                onChange(target.checked ? [...values, option.value] : values.filter((value) => value !== option.value))
              }
              className="h-4 w-4 accent-seal"
            />
            {optionText(option)}
          </label>
        ))}
      </fieldset>
    )
  const common = {
    "aria-label": label,
    autoFocus,
    value: values[0] ?? "",
    onChange: ({ target }: { target: { value: string } }) => onChange(target.value === "" ? [] : [target.value]),
    className: `${inputClass} min-w-36`,
  }
  if (editor === "text") return <input {...common} placeholder={hint} maxLength={1000} />
  return (
    <select {...common}>
      {options.some(({ value }) => value === common.value) ? null : (
        <option disabled value={common.value}>
          —
        </option>
      )}
      {options.map((option) => (
        <option key={option.value} value={option.value}>
          {optionText(option)}
        </option>
      ))}
    </select>
  )
}
