"use client"

import { useTranslations } from "next-intl"
import { useState } from "react"
import { useAssembly } from "@/components/core/events/assembly"
import { Button } from "@/components/ui/button"
import { Dialog } from "@/components/ui/dialog"
import { SelectField, TextField } from "@/components/ui/field"
import { filledByRank } from "@/lib/seating/rules/tables/main-table"
import type { TableRing } from "@/lib/seating/rules/tables/ring"
import type { SeatingPerson } from "@/lib/seating/schema"
import { DIETS, type Diet, type TablePerson, type TableSettings } from "@/lib/seating/schema/table"
import { DietTables } from "./diet-tables"
import { OrderedPeople } from "./ordered-people"

const asList = (id: string | null): string[] => (id === null ? [] : [id])
const WEIGHTS = [3, 10, 30, 80] as const

/** 桌次设置: the main table, hosts, tables for a diet, and weights. */
export function SettingsDialog({
  settings,
  rings,
  people,
  ranked,
  knowsDiets,
  busy,
  onClose,
  onSave,
}: {
  settings: TableSettings
  rings: readonly TableRing[]
  people: ReadonlyMap<string, SeatingPerson>
  /** People with a rank, in order. */
  ranked: readonly TablePerson[]
  /** The number of people with each diet, if the user may know it. */
  knowsDiets: Record<Diet, number> | null
  busy: boolean
  onClose: () => void
  onSave: (settings: TableSettings) => void
}) {
  const t = useTranslations("tables")
  const assembly = useAssembly()
  const [draft, setDraft] = useState(settings)
  const set = (patch: Partial<TableSettings>) => setDraft((now) => ({ ...now, ...patch }))
  return (
    <Dialog
      open
      wide
      onClose={onClose}
      title={t("settings.title")}
      lead={t("settings.lead")}
      footer={
        <>
          <Button onClick={onClose}>{t("cancel")}</Button>
          <Button tone="primary" busy={busy} onClick={() => onSave(draft)}>
            {t("settings.save")}
          </Button>
        </>
      }
    >
      <div className="grid gap-x-8 gap-y-5 md:grid-cols-2">
        <MainTable {...{ draft, set, rings, people, ranked }} />
        <div className="grid min-w-0 content-start gap-4">
          <fieldset className="m-0 min-w-0 border-0 p-0">
            <legend className="mb-1 p-0 font-semibold">{t("settings.diets")}</legend>
            <p className="m-0 mb-2 text-[13px] text-ink-2">
              {knowsDiets ? t("settings.dietCount", knowsDiets) : t("settings.dietHidden")}
            </p>
            <div className="grid gap-2">
              {DIETS.map((diet) => (
                <DietTables
                  key={diet}
                  diet={diet}
                  rings={rings}
                  value={draft.diets}
                  onChange={(diets) => set({ diets })}
                />
              ))}
            </div>
          </fieldset>
          <OrderedPeople
            label={t("settings.tableHosts")}
            hint={t("settings.tableHostsHint", { assembly })}
            people={people}
            value={draft.tableHosts}
            most={500}
            onChange={(tableHosts) => set({ tableHosts })}
          />
          <Rules {...{ draft, set }} />
        </div>
      </div>
    </Dialog>
  )
}

type Draft = { draft: TableSettings; set: (patch: Partial<TableSettings>) => void }

/** 主桌: its people in order. */
function MainTable({
  draft,
  set,
  rings,
  people,
  ranked,
}: Draft & {
  rings: readonly TableRing[]
  people: ReadonlyMap<string, SeatingPerson>
  ranked: readonly TablePerson[]
}) {
  const t = useTranslations("tables")
  const main = rings.find(({ table }) => table.main)
  const chairs = main?.seats.filter((seat) => !seat.blocked).length ?? 0
  const room = chairs - asList(draft.host).length - asList(draft.deputyHost).length
  const byRank = () =>
    set(
      filledByRank(
        draft,
        ranked.map(({ id }) => id),
        chairs,
      ),
    )
  return (
    <fieldset className="m-0 min-w-0 border-0 p-0">
      <legend className="mb-2 p-0 font-semibold">
        {main ? t("settings.main", { label: main.table.label }) : t("settings.noMain")}
      </legend>
      {main ? (
        <div className="grid gap-3">
          <OrderedPeople
            label={t("settings.host")}
            hint={draft.host === null ? t("settings.hostHint") : undefined}
            people={people}
            value={asList(draft.host)}
            most={1}
            onChange={([id]) => set({ host: id ?? null })}
          />
          <OrderedPeople
            label={t("settings.deputyHost")}
            people={people}
            value={asList(draft.deputyHost)}
            most={1}
            onChange={([id]) => set({ deputyHost: id ?? null })}
          />
          <OrderedPeople
            label={t("settings.guests", { count: draft.guests.length, room: Math.max(0, room) })}
            hint={t("settings.guestsHint")}
            people={people}
            value={draft.guests}
            most={60}
            onChange={(guests) => set({ guests })}
          />
          {ranked.length > 0 && draft.guests.length < room ? (
            <div>
              <Button size="sm" onClick={byRank}>
                {t("settings.byRank", { count: ranked.length })}
              </Button>
            </div>
          ) : null}
        </div>
      ) : null}
    </fieldset>
  )
}

/** Hosts, minimum number of people per table, and whether delegations sit together. */
function Rules({ draft, set }: Draft) {
  const t = useTranslations("tables")
  const assembly = useAssembly()
  return (
    <div className="grid grid-cols-2 gap-3">
      <SelectField
        label={t("settings.hostEach")}
        value={draft.hostEach}
        onChange={(event) =>
          set({
            hostEach: (["must", "wish", "no"] as const).find((value) => value === event.target.value) ?? "wish",
          })
        }
      >
        <option value="must">{t("settings.must")}</option>
        <option value="wish">{t("settings.wish")}</option>
        <option value="no">{t("settings.no")}</option>
      </SelectField>
      <TextField
        label={t("settings.least")}
        type="number"
        min={0}
        max={30}
        value={draft.least}
        onChange={(event) => set({ least: Math.max(0, Math.min(30, Math.trunc(Number(event.target.value)))) })}
      />
      <SelectField
        label={t("settings.delegations", { assembly })}
        value={draft.delegations}
        onChange={(event) =>
          set({
            delegations: (["whole", "mixed", "free"] as const).find((value) => value === event.target.value) ?? "whole",
          })
        }
      >
        <option value="whole">{t("settings.whole")}</option>
        <option value="mixed">{t("settings.mixed")}</option>
        <option value="free">{t("settings.free")}</option>
      </SelectField>
      <Weight
        label={t("settings.delegationWeight")}
        value={draft.delegationWeight}
        onChange={(delegationWeight) => set({ delegationWeight })}
      />
      <Weight label={t("settings.stay")} none value={draft.stay} onChange={(stay) => set({ stay })} />
    </div>
  )
}

/** A weight by name. */
function Weight({
  label,
  value,
  none,
  onChange,
}: {
  label: string
  value: number
  none?: boolean
  onChange: (weight: number) => void
}) {
  const t = useTranslations("tables")
  const nearest =
    value === 0
      ? 0
      : WEIGHTS.reduce((best, weight) => (Math.abs(weight - value) < Math.abs(best - value) ? weight : best))
  return (
    <SelectField label={label} value={nearest} onChange={(event) => onChange(Number(event.target.value))}>
      {none ? <option value={0}>{t("settings.weight.none")}</option> : null}
      <option value={3}>{t("settings.weight.light")}</option>
      <option value={10}>{t("settings.weight.usual")}</option>
      <option value={30}>{t("settings.weight.heavy")}</option>
      <option value={80}>{t("settings.weight.decisive")}</option>
    </SelectField>
  )
}
