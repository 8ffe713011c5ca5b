"use client"

import { type ReactElement, useId, useState } from "react"
import { Button } from "@/components/ui/button"
import { Combobox } from "@/components/ui/combobox"
import { inputClass, SelectField } from "@/components/ui/field"
import { findSeats } from "@/lib/core/venues/rules/find-seats"
import type { Where } from "@/lib/seating/schema/constraint"
import type { ConstraintsDto } from "@/lib/seating/schema/constraints-page"
import { TickList } from "./tick-list"
import { useConstraintWords } from "./use-constraint-words"

const SHOWN = 6

type Props = { plan: ConstraintsDto; value: Where; onChange: (where: Where) => void }

/** Selects seats: whole areas, rows from … to …, tables, single seats. Seats in any of these match. */
export function WhereFields({ plan, value, onChange }: Props) {
  const words = useConstraintWords(plan)
  const { t } = words
  const areas = [...new Map(plan.seats.map((seat) => [seat.area, seat.sectionName]))]
  return (
    <fieldset className="m-0 grid min-w-0 gap-3 border-0 p-0">
      <legend className="mb-1 font-semibold text-[15px]">{t("form.where")}</legend>
      <TickList
        legend={t("form.areas")}
        options={areas.map(([area, label]) => ({ value: area, label }))}
        value={value.areas}
        onChange={(chosen) => onChange({ ...value, areas: chosen })}
      />
      <RowFields {...{ plan, areas, value, onChange }} />
      {plan.tables.length > 0 ? (
        <TickList
          legend={t("form.tables")}
          options={plan.tables.map(({ id, label }) => ({ value: id, label }))}
          value={value.tables}
          onChange={(tables) => onChange({ ...value, tables })}
        />
      ) : null}
      <SeatField {...{ plan, value, onChange }} />
    </fieldset>
  )
}

/** Single seats, found by row and number. */
function SeatField({ plan, value, onChange }: Props): ReactElement {
  const words = useConstraintWords(plan)
  const { t } = words
  const id = useId()
  const [typed, setTyped] = useState("")
  const query = typed.trim()
  const found = query === "" ? [] : findSeats(plan.seats, query, SHOWN).filter((seat) => !value.seats.includes(seat.id))
  return (
    <div>
      <label htmlFor={id} className="mb-1 block text-[14px] text-ink-2">
        {t("form.seats")}
      </label>
      <Tags
        plan={plan}
        chosen={value.seats}
        text={(seat) => words.seat(seat)}
        onChange={(seats) => onChange({ ...value, seats })}
      />
      <Combobox
        id={id}
        className={inputClass}
        placeholder={t("form.seatsPlaceholder")}
        value={typed}
        onType={setTyped}
        onEscape={() => setTyped("")}
        listLabel={t("form.seats")}
        isInline
        isOpen={query !== ""}
        options={found.map((seat) => ({ key: seat.id, text: words.seat(seat.id), aside: "" }))}
        highlightsFirst
        none={t("form.none")}
        onChoose={(option) => {
          if (!option) return
          onChange({ ...value, seats: [...value.seats, option.key] })
          setTyped("")
        }}
      />
    </div>
  )
}

type TagsProps<T> = {
  plan: ConstraintsDto
  chosen: readonly T[]
  text: (item: T) => string
  onChange: (rest: T[]) => void
}

/** The chosen rows or seats, each with a button that removes it. */
function Tags<T>({ plan, chosen, text, onChange }: TagsProps<T>): ReactElement | null {
  const { t } = useConstraintWords(plan)
  if (chosen.length === 0) return null
  return (
    <ul className="m-0 mb-1.5 flex list-none flex-wrap gap-1.5 p-0">
      {chosen.map((item) => (
        <li
          key={JSON.stringify(item)}
          className="inline-flex items-center rounded-sm border border-line bg-paper-2 text-[14px]"
        >
          <span className="pl-2">{text(item)}</span>
          <button
            type="button"
            aria-label={t("form.takeOut", { what: text(item) })}
            className="h-7 w-7 border-0 bg-transparent text-ink-2 hover:text-seal"
            onClick={() => onChange(chosen.filter((other) => other !== item))}
          >
            ×
          </button>
        </li>
      ))}
    </ul>
  )
}

/** 第…排至第…排 of one area. */
function RowFields({ plan, areas, value, onChange }: Props & { areas: readonly (readonly [string, string])[] }) {
  const words = useConstraintWords(plan)
  const { t } = words
  const rowsOf = (area: string) =>
    [
      ...new Map(plan.seats.flatMap((seat) => (seat.area === area ? [[seat.rowIndex, seat.rowLabel] as const] : []))),
    ].sort((a, b) => a[0] - b[0])
  const [rows, setRows] = useState({
    area: areas.some(([area]) => area === "0") ? "0" : (areas[0]?.[0] ?? ""),
    from: 0,
    to: 0,
  })
  const options = rowsOf(rows.area).map(([index, label]) => (
    <option key={index} value={index}>
      {label}
    </option>
  ))
  const addRows = () => {
    const next = { area: rows.area, from: Math.min(rows.from, rows.to), to: Math.max(rows.from, rows.to) }
    onChange({ ...value, rows: [...value.rows.filter((row) => JSON.stringify(row) !== JSON.stringify(next)), next] })
  }
  return (
    <fieldset className="m-0 min-w-0 border-0 p-0">
      <legend className="mb-1 text-[14px] text-ink-2">{t("form.rows")}</legend>
      <Tags
        plan={plan}
        chosen={value.rows}
        text={(row) => words.where({ areas: [], rows: [row], seats: [], tables: [] })}
        onChange={(rest) => onChange({ ...value, rows: rest })}
      />
      <div className="flex flex-wrap items-end gap-2">
        <SelectField
          className="w-32"
          label={t("form.area")}
          value={rows.area}
          onChange={(event) => setRows({ area: event.target.value, from: 0, to: 0 })}
        >
          {areas.map(([area, label]) => (
            <option key={area} value={area}>
              {label}
            </option>
          ))}
        </SelectField>
        <SelectField
          className="w-24"
          label={t("form.from")}
          value={rows.from}
          onChange={(event) =>
            setRows({ ...rows, from: Number(event.target.value), to: Math.max(rows.to, Number(event.target.value)) })
          }
        >
          {options}
        </SelectField>
        <SelectField
          className="w-24"
          label={t("form.to")}
          value={rows.to}
          onChange={(event) => setRows({ ...rows, to: Number(event.target.value) })}
        >
          {options}
        </SelectField>
        <Button onClick={addRows}>{t("form.addRows")}</Button>
      </div>
    </fieldset>
  )
}
