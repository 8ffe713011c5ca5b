"use client"

import { useLocale, useTranslations } from "next-intl"
import { useContext, useMemo } from "react"
import { Picker } from "@/components/core/directory/picker"
import { UnitPicker } from "@/components/core/directory/unit-picker"
import { HowCounted } from "@/components/core/office/how-counted"
import { ActionButton, FormDialog } from "@/components/ui/action-form"
import { Badge } from "@/components/ui/badge"
import { SelectField, TextField } from "@/components/ui/field"
import { namedOptions } from "@/components/ui/field-group"
import { Link } from "@/components/ui/link"
import { candidatesNamed } from "@/lib/core/names/rules/candidates"
import { itemPath } from "@/lib/follow-up/follow-up/schema/item"
import type { ShownDecision } from "@/lib/follow-up/minutes/queries/choices"
import {
  contradicts,
  type DecisionContext,
  type DecisionReading,
  readDecision,
} from "@/lib/follow-up/minutes/rules/read-decision"
import { listed } from "@/lib/kernel/listed"
import { officialDay } from "@/lib/kernel/official/dates"
import { WritingContext } from "./../_editor/writing"
import { minutesDecisionAction } from "../actions"

export type DecisionPlace = {
  readonly meetingId: string
  readonly partId: string
  readonly supervisors: readonly { id: string; name: string }[]
  /** Proposed for a decision whose form has never been saved. */
  readonly lastSupervisorId: string
  readonly context: DecisionContext
  /** People of the list who are not offered as owners. */
  readonly deadIds: readonly string[]
}
type Props = { place: DecisionPlace; blockId: string; text: string; decision?: ShownDecision; editable: boolean }

/** So many characters tell one decision from another. */
const SHORT = 16

/** Somebody on the event's list, or anybody else. The form gets the name. */
function OwnerField({ given, deadIds }: { given?: string; deadIds: readonly string[] }) {
  const t = useTranslations("minutes")
  const from = useContext(WritingContext)
    .people.filter(({ id }) => !deadIds.includes(id))
    .map(({ name, searchKey }) => ({ id: name, name, searchKey }))
  return (
    <Picker
      name="owner"
      newName="owner"
      outsider
      label={t("decision.owner")}
      from={from}
      given={candidatesNamed([given])}
    />
  )
}

const onlyOf = <Thing,>(things: readonly Thing[]): Thing | undefined => (things.length === 1 ? things[0] : undefined)

/** What was read from the sentence, for checking. */
function Reading({ reading: { units, dues, each }, supervisor }: { reading: DecisionReading; supervisor?: string }) {
  const t = useTranslations("minutes.decision")
  const locale = useLocale()
  const days = dues.map(({ words, due }) => t("readDay", { words, day: officialDay(due, locale) }))
  const facts = [
    each.length === 0 && t("readUnit", { count: units.length, names: listed(units, locale) }),
    t("readDue", { count: days.length, days: listed(days, locale) }),
    supervisor && t("supervisedBy", { name: supervisor }),
  ]
  return <p className="m-0 break-words text-blue text-sm">{t("read", { facts: facts.filter(Boolean).join(" · ") })}</p>
}

/** The further units that the sentence takes into the follow-up, and the names that it cannot take. */
function OtherUnits({ reading }: { reading: DecisionReading }) {
  const t = useTranslations("minutes.decision")
  const locale = useLocale()
  return (["each", "helpers", "unknown"] as const)
    .filter((part) => reading[part].length > 0)
    .map((part) => (
      <p key={part} className={`m-0 break-words text-sm ${part === "unknown" ? "text-amber" : "text-blue"}`}>
        {t(part, { names: listed(reading[part], locale) })}
      </p>
    ))
}

/** Who answers for one decision, what it still lacks, and the form for both. */
export function DecisionRow({
  place: { supervisors, lastSupervisorId, context, deadIds, ...place },
  blockId,
  text,
  decision,
  editable,
}: Props) {
  const t = useTranslations("minutes")
  const locale = useLocale()
  const reading = useMemo(() => readDecision(text, context), [text, context])
  const unit = reading.each.find((name) => name === decision?.unit) ?? reading.each[0] ?? onlyOf(reading.units)
  const due = onlyOf(reading.dues)?.words
  const differs = decision !== undefined && contradicts(reading, decision)
  const isOpen = editable && (!decision?.itemId || differs)
  // What is stored is asked about again when the sentence says something else, or has gained what was missing.
  const isAsked = isOpen && (!decision || differs || (unit && !decision.unit) || (due && !decision.due))
  const proposed = {
    owner: decision && (!unit || unit === decision.unit || !decision.unit) ? decision.owner : "",
    unit: unit ?? decision?.unit ?? "",
    due: due ?? decision?.dueWords ?? "",
    supervisorId: decision?.supervisorId ?? lastSupervisorId,
  }
  const supervisor = supervisors.find(({ id }) => id === proposed.supervisorId)?.name
  const mayConfirm =
    isAsked &&
    (unit !== undefined || reading.units.length === 0) &&
    reading.dues.length < 2 &&
    proposed.unit !== "" &&
    proposed.due !== ""
  // What is shown for checking is not called missing.
  const shown = { owner: "", unit, supervisor, due }
  const gaps = (decision?.gaps ?? (["unit", "supervisor", "due"] as const)).filter((gap) => !(isAsked && shown[gap]))
  const short = [...text].slice(0, SHORT).join("")
  const facts = decision && [
    decision.unit,
    decision.owner,
    decision.supervisor && t("decision.supervisedBy", { name: decision.supervisor }),
    decision.due && t("decision.dueOn", { due: officialDay(decision.due, locale) }),
  ]
  return (
    <li className="flex flex-wrap items-center gap-x-3 gap-y-1 border-line-2 border-t px-4 py-2">
      <div className="min-w-0 flex-1 basis-56">
        <p className="m-0 truncate">{text}</p>
        <p className="m-0 break-words text-ink-2 text-sm">{facts?.filter(Boolean).join(" · ")}</p>
        {differs ? <p className="m-0 text-amber text-sm">{t("decision.differs")}</p> : null}
        {isAsked ? <Reading reading={reading} supervisor={supervisor} /> : null}
        {decision?.itemId ? null : <OtherUnits reading={reading} />}
        <HowCounted steps={decision?.steps ?? []} />
      </div>
      {mayConfirm ? (
        <ActionButton
          size="sm"
          tone="primary"
          label={t(differs ? "decision.takeSentence" : "decision.confirm")}
          about={short}
          action={minutesDecisionAction}
          input={{ ...place, blockId, ...proposed }}
        />
      ) : gaps.length > 0 ? (
        <Badge mark tone="amber">
          {t("decision.lacks", {
            what: listed(
              gaps.map((gap) => t(`decision.${gap}`)),
              locale,
            ),
          })}
        </Badge>
      ) : null}
      {decision?.itemId ? (
        <Link href={itemPath(decision.itemId)} className="py-0.5 text-blue">
          {t("decision.followedUp")}
        </Link>
      ) : null}
      {isOpen ? (
        <FormDialog
          size="sm"
          label={t("decision.answer")}
          about={short}
          submit={t("save")}
          action={minutesDecisionAction}
          fixed={{ ...place, blockId }}
        >
          {decision?.itemId ? null : <OwnerField given={decision?.owner} deadIds={deadIds} />}
          <UnitPicker
            name="unit"
            label={t("decision.unit")}
            hint={t("decision.unitHint")}
            from={context.units}
            given={decision?.unit || unit}
          />
          {decision?.itemId ? null : (
            <SelectField
              name="supervisorId"
              label={t("decision.supervisor")}
              defaultValue={decision ? (decision.supervisorId ?? "") : lastSupervisorId}
            >
              <option value="">{t("decision.later")}</option>
              {namedOptions(supervisors)}
            </SelectField>
          )}
          <TextField
            name="due"
            label={t("decision.due")}
            hint={t("decision.dueHint")}
            maxLength={60}
            defaultValue={decision?.dueWords || due}
          />
        </FormDialog>
      ) : null}
    </li>
  )
}
