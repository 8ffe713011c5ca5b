"use client"

import { type ReactElement, useState } from "react"
import { Picker } from "@/components/core/directory/picker"
import { useConstraintWords } from "@/components/seating/seat-constraints/use-constraint-words"
import { Button } from "@/components/ui/button"
import { SelectField } from "@/components/ui/field"
import { Panel } from "@/components/ui/panel"
import { useAction } from "@/components/ui/use-action"
import { personCandidate } from "@/lib/seating/rules/person-candidate"
import type { Constraint } from "@/lib/seating/schema/constraint"
import { FieldsDialog } from "./fields-dialog"
import { newKey } from "./holder"
import type { Floor } from "./use-floor"
import { useFloorWords } from "./use-words"

const KINDS = ["nextTo", "together", "apart"] as const
type PeopleRule = Extract<Constraint, { kind: (typeof KINDS)[number] }>
const isAboutPeople = (rule: Constraint): rule is PeopleRule => KINDS.some((kind) => kind === rule.kind)
const MARKS = { met: ["✓", "text-pine"], broken: ["▲", "text-seal"], open: ["○", "text-ink-2"] } as const

/** The plan's rules, each with whether it is met. Without any, it is only the button that adds one. */
export function RulesPanel({ floor }: { floor: Floor }): ReactElement | null {
  const { t } = useFloorWords()
  const { plan, geometry, placeOf } = floor
  const words = useConstraintWords({
    people: plan.people,
    groups: plan.groups,
    seats: geometry.seats,
    tables: [...geometry.tables],
  })
  const save = useAction(floor.actions.saveRules)
  const { rules } = floor.data
  if (!rules) return null
  const add = (
    <Button size="sm" tone="quiet" className="self-start" onClick={() => floor.open({ kind: "rule" })}>
      {t("rules.add")}
    </Button>
  )
  const active = rules.list.filter((rule) => rule.active)
  if (active.length === 0) return add
  const nameOf = (id: string): string => {
    const guest = floor.guests.get(id)
    if (!guest) return t("rules.absent")
    return guest.attends ? guest.shownName : t("rules.notComing", { name: guest.shownName })
  }
  const remove = (rule: Constraint): unknown =>
    save.run({ ...floor.target, seen: rules.seen, constraints: rules.list.filter((other) => other !== rule) })
  return (
    <Panel title={t("rules.title")}>
      <ul className="m-0 list-none divide-y divide-line-2 overflow-auto p-0" style={{ maxHeight: "30vh" }}>
        {active.map((rule) => {
          const text = isAboutPeople(rule)
            ? t(`rules.sentences.${rule.kind}`, {
                names: words.listed(rule.people.map(nameOf), "andMorePeople"),
              })
            : words.sentence(rule)
          const isJudged = floor.steps.known === plan.revision && !floor.steps.busy
          const isSeated = isAboutPeople(rule) ? rule.people.every((id) => placeOf.has(id)) : floor.waiting.length === 0
          const state = isJudged && rules.brokenIds.includes(rule.id) ? "broken" : isJudged && isSeated ? "met" : "open"
          return (
            <li key={rule.id} className="flex items-start gap-2 py-1.5 pr-1 pl-3 text-sm leading-tight">
              <span
                role="img"
                aria-label={t(`rules.states.${state}`)}
                title={t(`rules.states.${state}`)}
                className={MARKS[state][1]}
              >
                {MARKS[state][0]}
              </span>
              <span className="min-w-0 flex-1">{text}</span>
              <Button
                size="sm"
                tone="quiet"
                submits={false}
                disabled={save.busy}
                aria-label={t("rules.remove", { rule: text })}
                onClick={() => remove(rule)}
              >
                ×
              </Button>
            </li>
          )
        })}
      </ul>
      <div className="border-line-2 border-t p-1">{add}</div>
    </Panel>
  )
}

/** Adds a rule about some people, of whom `id` is the first. */
export function RuleDialog({ floor, id }: { floor: Floor; id: string | undefined }): ReactElement {
  const { t } = useFloorWords()
  const close = (): void => floor.open(null)
  const save = useAction(floor.actions.saveRules, { onDone: close })
  const [people, setPeople] = useState(id ? [id] : [])
  const { list = [], seen = "" } = floor.data.rules ?? {}
  const submit = (fields: FormData): void => {
    const kind = KINDS.find((known) => known === fields.get("kind")) ?? "together"
    const weight = fields.get("weight") === "hard" ? "hard" : 30
    void save.run({
      ...floor.target,
      seen,
      constraints: [...list, { id: `${kind}-${newKey()}`, kind, people, weight }],
    })
  }
  return (
    <FieldsDialog
      title={t("rules.add")}
      lead={t("rules.lead")}
      confirm={t("rules.save")}
      busy={save.busy}
      disabled={people.length < 2}
      onClose={close}
      onSubmit={submit}
    >
      <Picker
        many
        label={t("rules.people")}
        from={floor.plan.people.filter(({ attends }) => attends).map(personCandidate)}
        value={people}
        onChange={(chosen) => setPeople(chosen.map((person) => person.id))}
      />
      <div className="grid grid-cols-2 gap-3">
        <SelectField label={t("rules.kind")} name="kind">
          {KINDS.map((kind) => (
            <option key={kind} value={kind}>
              {t(`rules.kinds.${kind}`)}
            </option>
          ))}
        </SelectField>
        <SelectField label={t("rules.weight")} name="weight">
          <option value="hard">{t("rules.must")}</option>
          <option value="wish">{t("rules.wish")}</option>
        </SelectField>
      </div>
    </FieldsDialog>
  )
}
