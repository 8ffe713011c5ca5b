"use client"

import { useTranslations } from "next-intl"
import { type KeyboardEvent, memo, useRef, useState } from "react"
import { Picker } from "@/components/core/directory/picker"
import { Button } from "@/components/ui/button"
import { isComposing } from "@/components/ui/is-composing"
import { useAction } from "@/components/ui/use-action"
import { type Candidate, candidatesNamed } from "@/lib/core/names/rules/candidates"
import type { UnitProposal } from "@/lib/deputies/suggestions/queries/proposed-units"
import type { UnitChoice } from "@/lib/deputies/suggestions/schema/inputs"
import { planRowAction } from "../actions"

export type HandOverRow = Record<"id" | "number" | "title" | "aside", string> & {
  /** The item and those that are merged into it. */
  count: number
  units: UnitChoice
  /** The offer that Enter takes; "" when none is sure enough. */
  proposed: string
  offers: UnitProposal["offers"]
}

/** `planned`: what the row shows is stored, and has a lead unit. */
export type RowState = "empty" | "saving" | "unsaved" | "planned"

type Props = {
  row: HandOverRow
  known: readonly Candidate[]
  onState: (itemId: string, state: RowState, choice: UnitChoice) => void
  onNewUnit: (name: string) => void
}

/** Moves on by so many fields of the list. Each row has two, and after the last comes the button that hands over. */
function focusLater(from: HTMLElement | null, steps: number): void {
  const stops = [
    ...document.querySelectorAll<HTMLElement>("[data-row-units] [role=combobox], [data-hands-over] > button"),
  ]
  const at = stops.findIndex((stop) => from?.contains(stop))
  const next = stops[Math.min(at + steps, stops.length - 1)]
  next?.focus()
  next?.scrollIntoView({ block: "center" })
}

/** The units of one item. Each choice is stored at once as its plan. */
export const RowUnits = memo(function RowUnits({ row, known, onState, onNewUnit }: Props) {
  const t = useTranslations("suggestions")
  const [choice, setChoice] = useState(row.units)
  const [isUnsaved, setUnsaved] = useState(false)
  const { run } = useAction(planRowAction, { previews: true })
  const box = useRef<HTMLDivElement>(null)
  const withShift = useRef(false)
  const latest = useRef(0)
  const isSeparate = row.units.mode === "separately"
  const offers = choice.unit === "" ? row.offers : []

  const save = async (unit: string, others: string[]): Promise<void> => {
    const mode = others.length === 0 ? "alone" : isSeparate ? "separately" : "lead"
    const added = [unit, ...others].filter((name) => name !== "" && !known.some((other) => other.name === name))
    const turn = ++latest.current
    setChoice({ mode, unit, others })
    onState(row.id, "saving", { mode, unit, others })
    const outcome = await run({
      itemIds: [row.id],
      mode,
      unit,
      others: unit ? others : [],
      addsUnits: added.length > 0,
    })
    if (outcome?.ok) added.forEach(onNewUnit)
    if (turn !== latest.current) return
    const isStored = outcome?.ok === true && (unit !== "" || others.length === 0)
    setUnsaved(!isStored)
    onState(row.id, !isStored ? "unsaved" : unit ? "planned" : "empty", { mode, unit, others })
  }
  const chooseLead = (unit: string): void => {
    void save(
      unit,
      choice.others.filter((name) => name !== unit),
    )
    if (unit) focusLater(box.current, withShift.current ? 1 : 2)
    withShift.current = false
  }
  // A picker keeps the Enter with which it chooses, so this one was pressed in an empty field.
  const goOn = (event: KeyboardEvent): void => {
    const { key, target, shiftKey } = event
    if (isComposing(event) || !(target instanceof HTMLInputElement) || target.value !== "") return
    const isLead = target === box.current?.querySelector("[role=combobox]")
    const numbered = isLead ? offers[Number(key) - 1] : undefined
    if (numbered) {
      event.preventDefault()
      chooseLead(numbered.unit)
    }
    if (key !== "Enter") return
    if (isLead && choice.unit === "" && row.proposed) chooseLead(row.proposed)
    else focusLater(target, isLead && !shiftKey ? 2 : 1)
  }
  const noteShift = ({ key, shiftKey }: KeyboardEvent): void => {
    withShift.current = key === "Enter" && shiftKey
  }
  const field = (label: string) => ({
    label,
    "aria-label": `${label} · ${row.title}`,
    hideLabel: true,
    from: known,
    newName: "",
  })
  return (
    // biome-ignore lint/a11y/noStaticElementInteractions: it only hears the keys of the fields inside it
    <div
      data-row-units
      ref={box}
      onKeyDownCapture={noteShift}
      onKeyDown={goOn}
      className="grid gap-2 sm:min-w-[28rem] sm:grid-cols-2"
    >
      <Picker
        {...field(t(isSeparate ? "handling.unit" : "handling.leadUnit"))}
        empty={row.proposed ? t("handOver.proposed", { unit: row.proposed }) : t("handling.leadUnit")}
        value={candidatesNamed([choice.unit])}
        onChange={([unit]) => chooseLead(unit?.name ?? "")}
      />
      <Picker
        {...field(t(isSeparate ? "handling.further" : "handling.assisting"))}
        many
        empty={t(isSeparate ? "handling.further" : "handling.assisting")}
        hint={isSeparate ? t("handling.modes.separately") : undefined}
        except={[choice.unit]}
        value={candidatesNamed(choice.others)}
        onChange={(chosen) =>
          save(
            choice.unit,
            chosen.map(({ name }) => name),
          )
        }
      />
      {offers.map(({ unit, because }, at) => (
        <p key={unit} className="m-0 flex items-start gap-2 text-ink-2 text-sm sm:col-span-2">
          <Button size="sm" tabIndex={-1} className="shrink-0" onClick={() => chooseLead(unit)}>
            {`${at + 1} ${unit}`}
          </Button>
          <span>
            {because.map(({ id, year, title }) => (
              <span key={id} className="block">
                {t("handling.because", { year: String(year), title })}
              </span>
            ))}
          </span>
        </p>
      ))}
      {isUnsaved ? (
        <p role="status" className="m-0 text-seal text-sm sm:col-span-2">
          {t(choice.unit ? "handOver.unsaved" : "handOver.needsLead")}{" "}
          {choice.unit ? (
            <Button size="sm" submits={false} onClick={() => save(choice.unit, choice.others)}>
              {t("handOver.saveAgain")}
            </Button>
          ) : null}
        </p>
      ) : null}
    </div>
  )
})
