"use client"

import { Picker } from "@/components/core/directory/picker"
import { SelectField, TextField } from "@/components/ui/field"
import { personCandidate } from "@/lib/seating/rules/person-candidate"
import { type Constraint, isBetweenPeople, NEAR_TARGETS } from "@/lib/seating/schema/constraint"
import type { ConstraintsDto } from "@/lib/seating/schema/constraints-page"
import { TickList } from "./tick-list"
import { useConstraintWords } from "./use-constraint-words"
import { WhereFields } from "./where-fields"
import { WhoFields } from "./who-fields"

type Props = { plan: ConstraintsDto; value: Constraint; onChange: (value: Constraint) => void }

/** The fields for one kind of requirement. */
export function KindFields({ plan, value, onChange }: Props) {
  const { t, assembly, furniture } = useConstraintWords(plan)
  const figure = (label: string, now: number, least: number, most: number, set: (figure: number) => void) => (
    <TextField
      label={label}
      type="number"
      required
      min={least}
      max={most}
      className="w-40"
      defaultValue={now}
      onChange={(event) => {
        const typed = Number(event.target.value)
        if (Number.isInteger(typed) && typed >= least && typed <= most) set(typed)
      }}
    />
  )
  if (value.kind === "zone" || value.kind === "keepOut") {
    return (
      <>
        <WhoFields plan={plan} value={value.who} onChange={(who) => onChange({ ...value, who })} />
        <WhereFields plan={plan} value={value.where} onChange={(where) => onChange({ ...value, where })} />
      </>
    )
  }
  if (value.kind === "near") {
    const targets = NEAR_TARGETS
    return (
      <>
        <WhoFields plan={plan} value={value.who} onChange={(who) => onChange({ ...value, who })} />
        <div className="flex flex-wrap gap-3">
          <SelectField
            className="w-40"
            label={t("form.target")}
            value={value.target}
            onChange={(event) => {
              const target = targets.find((candidate) => candidate === event.target.value)
              if (target) onChange({ ...value, target })
            }}
          >
            {targets.map((target) => (
              <option key={target} value={target}>
                {t(`form.targets.${target}`)}
              </option>
            ))}
          </SelectField>
          {figure(t("form.within"), value.within, 0, 40, (within) => onChange({ ...value, within }))}
        </div>
      </>
    )
  }
  if (isBetweenPeople(value)) {
    return (
      <>
        <Picker
          many
          from={plan.people.map(personCandidate)}
          label={t("form.people")}
          value={value.people}
          onChange={(chosen) => onChange({ ...value, people: chosen.map(({ id }) => id) })}
        />
        {value.kind === "apart" && furniture !== "tables"
          ? figure(t("form.distance"), value.distance, 1, 20, (distance) => onChange({ ...value, distance }))
          : null}
      </>
    )
  }
  if (value.kind === "tellers") {
    return (
      <>
        <Picker
          many
          from={plan.people.map(personCandidate)}
          label={t("form.tellers")}
          value={value.people}
          onChange={(chosen) => onChange({ ...value, people: chosen.map(({ id }) => id) })}
        />
        <Picker
          many
          from={plan.people.map(personCandidate)}
          label={t("form.candidates")}
          value={value.candidates}
          onChange={(chosen) => onChange({ ...value, candidates: chosen.map(({ id }) => id) })}
        />
        {figure(t("form.within"), value.within, 1, 40, (within) => onChange({ ...value, within }))}
      </>
    )
  }
  if (value.kind === "votingSeats" || value.kind === "noLoneSeat") return null
  return (
    <>
      <TickList
        legend={t("form.groups", { assembly })}
        hint={t("form.groupsHint", { assembly })}
        options={plan.groups.map((group) => ({ value: group.id, label: group.shortName }))}
        value={value.groups}
        onChange={(groups) => onChange({ ...value, groups })}
      />
      {value.kind === "reserve"
        ? figure(t("form.seatsEach", { assembly }), value.seats, 1, 50, (seats) => onChange({ ...value, seats }))
        : null}
    </>
  )
}
