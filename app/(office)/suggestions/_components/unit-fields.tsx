"use client"

import { useTranslations } from "next-intl"
import { useId, useState } from "react"
import { Button } from "@/components/ui/button"
import { CheckField, SelectField, TextField } from "@/components/ui/field"
import { optionsFor } from "@/components/ui/field-group"
import { HANDLING_MODES, type UnitChoice } from "@/lib/deputies/suggestions/schema/inputs"
import { ITEM_LIMITS } from "@/lib/deputies/suggestions/schema/item"

export const NameList = ({ id, names }: { id: string; names: readonly string[] }) => (
  <datalist id={id}>
    {names.map((name) => (
      <option key={name} value={name} />
    ))}
  </datalist>
)

const NO_UNITS: UnitChoice = { mode: "alone", unit: "", others: [] }

/** The way in which an item is handled, and its units. */
export function UnitFields({ units, given = NO_UNITS }: { units: readonly string[]; given?: UnitChoice }) {
  const t = useTranslations("suggestions")
  const list = useId()
  const [mode, setMode] = useState<string>(given.mode)
  const [further, setFurther] = useState(Math.max(1, given.others.length))
  const numbers = mode === "alone" ? [] : Array.from({ length: further }, (_, at) => at + 1)
  const field = { list, maxLength: 100, autoComplete: "off" }
  return (
    <>
      <SelectField name="mode" label={t("handling.mode")} value={mode} onChange={({ target }) => setMode(target.value)}>
        {optionsFor(HANDLING_MODES, (name) => t(`handling.modes.${name}`))}
      </SelectField>
      <TextField
        {...field}
        name="unit"
        label={t(mode === "lead" ? "handling.leadUnit" : "handling.unit")}
        defaultValue={given.unit}
      />
      {numbers.map((number) => (
        <TextField
          {...field}
          key={number}
          name="others[]"
          label={mode === "lead" ? t("handling.assisting", { number }) : t("handling.further", { number: number + 1 })}
          defaultValue={given.others[number - 1]}
        />
      ))}
      {mode !== "alone" && further < ITEM_LIMITS.units - 1 ? (
        <div>
          <Button size="sm" onClick={() => setFurther(further + 1)}>
            {t("handling.addField")}
          </Button>
        </div>
      ) : null}
      <CheckField name="addsUnits" label={t("handling.addsUnits")} />
      <NameList id={list} names={units} />
    </>
  )
}
