"use client"

import { useTranslations } from "next-intl"
import { useState } from "react"
import { groupedBy } from "@/lib/kernel/grouped"
import { CheckField, SelectField } from "./field"
import { FieldGroup, optionsFor } from "./field-group"

type Thing = { readonly id: string; readonly name: string; readonly group: string }

/** Chooses among many, in groups that open one at a time. The form gets the ids as the list `name`. */
export function TickGroups({
  name,
  legend,
  things,
  least = 120,
  given = [],
}: {
  name: string
  legend: string
  things: readonly Thing[]
  least?: number
  given?: readonly string[]
}) {
  const t = useTranslations("shell")
  const groups = [...groupedBy(things, ({ group }) => group)]
  const [chosen, setChosen] = useState<ReadonlySet<string>>(new Set(given))
  const [open, setOpen] = useState((things.find(({ id }) => id === given[0]) ?? things[0])?.group)
  const own = groups.find(([group]) => group === open)?.[1] ?? []
  const tick = (some: readonly Thing[], on: boolean) => {
    const next = new Set(chosen)
    for (const { id } of some) next[on ? "add" : "delete"](id)
    setChosen(next)
  }
  return (
    <div className="flex flex-col gap-2 rounded-md border border-line p-3">
      <SelectField
        label={legend}
        hint={t("ticked", { count: chosen.size })}
        value={open}
        onChange={({ target }) => setOpen(target.value)}
      >
        {optionsFor(
          groups.map(([group]) => group),
          (group) => group,
        )}
      </SelectField>
      <CheckField
        label={t("tickAll")}
        checked={own.length > 0 && own.every(({ id }) => chosen.has(id))}
        onChange={({ target }) => tick(own, target.checked)}
      />
      <FieldGroup least={least}>
        {own.map((thing) => (
          <CheckField
            key={thing.id}
            label={thing.name}
            checked={chosen.has(thing.id)}
            onChange={({ target }) => tick([thing], target.checked)}
          />
        ))}
      </FieldGroup>
      {["", ...chosen].map((id) => (
        <input key={id} type="hidden" name={`${name}[]`} value={id} />
      ))}
    </div>
  )
}
