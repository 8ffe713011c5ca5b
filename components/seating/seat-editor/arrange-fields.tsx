"use client"

import { useAssembly } from "@/components/core/events/assembly"
import { RotationFields } from "@/components/seating/rotation/rotation-fields"
import { FillingFields } from "@/components/seating/seat-orders/filling-fields"
import { CheckField, SelectField, TextField } from "@/components/ui/field"
import { ASSEMBLIES } from "@/lib/core/events/rules/assembly"
import { possibleCategories } from "@/lib/core/people/rules/categories"
import { CATEGORIES } from "@/lib/core/people/schema"
import { DELEGATION_ORDERS, ROSTRUM_MODES, type SeatingSettings } from "@/lib/seating/schema"
import { useSeatingWords } from "./use-words"

const BEHIND = ["rank", "stroke"] as const
/** Another meeting is offered these only while its plan has them. */
const OF_CONGRESS: readonly string[] = ["executive", "presidium", "rotated"]
const oneOf = <T extends string>(all: readonly T[], text: string): T | undefined =>
  all.find((choice) => choice === text)

/** The settings of one plan. Local customs are in the event's settings. */
export function ArrangeFields({
  value,
  onChange,
  severalFloors,
}: {
  value: SeatingSettings
  onChange: (value: SeatingSettings) => void
  severalFloors: boolean
}) {
  const { t, category: categoryWord } = useSeatingWords()
  const assembly = useAssembly()
  const ofCongress = assembly === "congress"
  const offered = <K extends "rostrum" | "delegationOrder">(key: K, all: readonly SeatingSettings[K][]) =>
    all.filter((setting) => ofCongress || setting === value[key] || !OF_CONGRESS.includes(setting))
  const set = (change: Partial<SeatingSettings>) => onChange({ ...value, ...change })
  const choice = <K extends "rostrum" | "behindOrder" | "delegationOrder">(
    key: K,
    all: readonly SeatingSettings[K][],
  ) => (
    <SelectField
      label={t(`fields.${key}.label` as "fields.delegationOrder.label", { assembly })}
      value={value[key]}
      onChange={(event) => {
        const chosen = oneOf<SeatingSettings[K]>(all, event.target.value)
        if (chosen !== undefined) set({ [key]: chosen })
      }}
    >
      {all.map((setting) => (
        <option key={setting} value={setting}>
          {t(`fields.${key}.${setting}` as "fields.rostrum.byKind")}
        </option>
      ))}
    </SelectField>
  )
  return (
    <div className="grid content-start gap-3 sm:grid-cols-2">
      {choice("rostrum", offered("rostrum", ROSTRUM_MODES))}
      {ASSEMBLIES[assembly].followsCongressRules || value.behindOrder !== "rank" ? choice("behindOrder", BEHIND) : null}
      <FillingFields value={value} onChange={set} />
      {choice(
        "delegationOrder",
        // Orders from the centre do not apply when delegations sit along the rows.
        offered("delegationOrder", DELEGATION_ORDERS).filter(
          (order) => order !== "centreOut" || order === value.delegationOrder || value.deputyLayout === "strips",
        ),
      )}
      {ofCongress || value.rotateMembers || value.delegationOrder === "rotated" ? (
        <RotationFields value={value} onChange={set} />
      ) : null}
      {ASSEMBLIES[assembly].followsCongressRules ? (
        <>
          <CheckField
            label={t("fields.headsInFront", { assembly })}
            checked={value.headsInFront}
            onChange={(event) => set({ headsInFront: event.target.checked })}
          />
          <CheckField
            label={t("fields.deputyHeadsNext", { assembly })}
            checked={value.deputyHeadsNext}
            disabled={!value.headsInFront}
            onChange={(event) => set({ deputyHeadsNext: event.target.checked })}
          />
        </>
      ) : null}
      <TextField
        label={t("fields.deputyRows.label", { assembly })}
        hint={t("fields.deputyRows.hint")}
        inputMode="numeric"
        disabled={value.deputyLayout !== "strips"}
        value={value.deputyRows ?? ""}
        onChange={(event) => {
          const rows = Number(event.target.value)
          set({ deputyRows: Number.isInteger(rows) && rows >= 1 && rows <= 300 ? rows : null })
        }}
      />
      <TextField
        label={t("fields.gapRows.label")}
        hint={t("fields.gapRows.hint")}
        inputMode="numeric"
        value={value.gapRows}
        onChange={(event) => {
          const rows = Number(event.target.value)
          if (Number.isInteger(rows) && rows >= 0 && rows <= 20) set({ gapRows: rows })
        }}
      />
      {severalFloors ? (
        <fieldset className="m-0 border-0 p-0 sm:col-span-2">
          <legend className="mb-1 text-[14px] text-ink-2">{t("fields.upstairs")}</legend>
          <div className="flex flex-wrap gap-x-4">
            {possibleCategories().map((category) => (
              <CheckField
                key={category}
                label={categoryWord(category)}
                checked={value.upstairs.includes(category)}
                onChange={(event) =>
                  set({
                    upstairs: CATEGORIES.filter((candidate) =>
                      candidate === category ? event.target.checked : value.upstairs.includes(candidate),
                    ),
                  })
                }
              />
            ))}
          </div>
        </fieldset>
      ) : null}
    </div>
  )
}
