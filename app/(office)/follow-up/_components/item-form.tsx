"use client"

import { useRouter } from "next/navigation"
import { useTranslations } from "next-intl"
import { useContext, useState } from "react"
import type { z } from "zod"
import { PersonPicker } from "@/components/core/directory/person-picker"
import { Picker } from "@/components/core/directory/picker"
import { ActionForm } from "@/components/ui/action-form"
import { Button } from "@/components/ui/button"
import { SelectField, TextAreaField, TextField } from "@/components/ui/field"
import { namedOptions, optionsFor } from "@/components/ui/field-group"
import { MoreFields } from "@/components/ui/more-fields"
import { FieldErrors } from "@/components/ui/refused-fields"
import { DayField } from "@/components/ui/when-field"
import { calendarDay } from "@/lib/core/events/schema"
import { type Candidate, candidatesNamed } from "@/lib/core/names/rules/candidates"
import type { ItemChoices } from "@/lib/follow-up/follow-up/queries/item-page"
import { dueText } from "@/lib/follow-up/follow-up/rules/words"
import { ITEM_LIMITS, type typedItemInput } from "@/lib/follow-up/follow-up/schema/inputs"
import { type CheckPoint, type Item, itemPath, type SourceKind } from "@/lib/follow-up/follow-up/schema/item"
import type { Editing } from "@/lib/kernel/editing"
import { changeItemAction, openItemAction } from "../actions"
import { DueField, PersonOrName, UnitField } from "./fields"

/** The sources that are entered by hand. The others come from their own pages. */
const TYPED_SOURCES: readonly SourceKind[] = ["instruction", "decision", "visit", "opinion", "plan", "other"]
const TWO = "grid items-start gap-3 sm:grid-cols-2"

type Typed = Omit<z.input<typeof typedItemInput>, "deadline"> &
  Partial<Record<"ownerIds" | "askerIds" | "helperIds" | "helperUnits", string[]>> & {
    deadline: string
    helpersDue: string
  }

type Props = {
  choices: ItemChoices
  userId: string
  /** The item that is changed, and what may be changed of it. */
  changed?: { item: Item; mayPassOn: boolean; mayCorrectDue: boolean }
  /** The visit on which the promise was made. */
  visit?: { id: string; title: string }
}

function CheckPointFields({ given }: { given: readonly CheckPoint[] }) {
  const t = useTranslations("followUp")
  const [count, setCount] = useState(given.length)
  const error = useContext(FieldErrors).checkPoints
  return (
    <>
      {Array.from({ length: count }, (_, at) => at).map((at) => (
        <div key={at} className={TWO}>
          <DayField
            name={`checkPoints.${at}.day`}
            label={t("form.pointDay", { number: at + 1 })}
            defaultValue={given[at]?.day}
            hint={at === 0 ? t("form.pointHint") : undefined}
            error={at === 0 ? error : undefined}
          />
          <TextField
            name={`checkPoints.${at}.text`}
            label={t("form.pointText", { number: at + 1 })}
            defaultValue={given[at]?.text}
            maxLength={ITEM_LIMITS.title}
          />
        </div>
      ))}
      <div>
        <Button size="sm" disabled={count >= ITEM_LIMITS.checkPoints} onClick={() => setCount(count + 1)}>
          {t("form.addPoint")}
        </Button>
      </div>
    </>
  )
}

const commonDue = (item?: Item): string => item?.helpers.find(({ due }) => due)?.due ?? ""

function HelperFields({ item, units }: { item?: Item; units: readonly Candidate[] }) {
  const t = useTranslations("followUp")
  const helpers = item?.helpers ?? []
  const people = helpers.flatMap(({ personId, name }) => (personId ? [{ personId, name, unit: "", post: "" }] : []))
  const helping = helpers.filter(({ unitId }) => unitId).map(({ name }) => name)
  return (
    <div className={TWO}>
      <Picker
        many
        name="helperUnits[]"
        newName="helperUnits[]"
        label={t("form.helperUnits")}
        from={units}
        given={candidatesNamed(helping)}
      />
      <div className="flex flex-col gap-3">
        <PersonPicker name="helperIds" label={t("form.helperPeople")} given={people} />
        <DayField name="helpersDue" label={t("form.helpersDue")} defaultValue={commonDue(item)} />
      </div>
    </div>
  )
}

function SourceFields({ choices, changed, visit }: Props) {
  const t = useTranslations("followUp")
  const item = changed?.item
  const given = item?.sourceKind ?? (visit ? "visit" : "instruction")
  const [kind, setKind] = useState<string>(given)
  const kinds = visit || item?.sourceId ? [given] : [...new Set([...TYPED_SOURCES, given])]
  const meetings = item || (kind !== "opinion" && kind !== "decision") ? [] : choices.meetings
  return (
    <div className={TWO}>
      <SelectField
        name="sourceKind"
        label={t("fields.kind")}
        value={kind}
        onChange={({ target }) => setKind(target.value)}
      >
        {optionsFor(kinds, (each) => t(`sources.${each}`))}
      </SelectField>
      <TextField
        name="sourceText"
        label={t("fields.source")}
        hint={t("form.sourceHint")}
        defaultValue={item?.sourceText ?? visit?.title}
        maxLength={ITEM_LIMITS.short}
      />
      {meetings.length > 0 ? (
        <SelectField name="meetingId" label={t("form.meeting")}>
          <option value="">{t("form.noMeeting")}</option>
          {namedOptions(meetings.map(({ id, title, day }) => ({ id, name: `${day} ${title}` })))}
        </SelectField>
      ) : null}
    </div>
  )
}

/** Opens an item, or changes one. Its unit and its deadline change by steps. */
export function ItemForm(props: Props) {
  const { choices, userId, changed, visit } = props
  const { today, ownDays } = choices
  const t = useTranslations("followUp")
  const router = useRouter()
  const item = changed?.item
  const [id] = useState(() => crypto.randomUUID())
  const [handedOn, setHandedOn] = useState(item?.handedOn ?? today)
  const present = item ? [{ id: item.supervisorId, name: item.supervisor }] : []
  const others =
    changed && !changed.mayPassOn ? [] : choices.supervisors.filter((user) => user.id !== item?.supervisorId)

  function send(
    { ownerIds, askerIds, helperIds = [], helperUnits = [], helpersDue, checkPoints = [], ...typed }: Typed,
    editing?: Editing,
  ) {
    const dueOf = (key: string) => {
      const known = item?.helpers.find(({ personId, name }) => (personId ?? name) === key)
      return known && helpersDue === commonDue(item) ? known.due : helpersDue || null
    }
    const input = {
      ...typed,
      askerId: askerIds?.[0],
      checkPoints: checkPoints.filter(({ day, text }) => day || text),
      helpers: [
        ...helperUnits.map((unit) => ({ unit, due: dueOf(unit) })),
        ...helperIds.map((personId) => ({ personId, due: dueOf(personId) })),
      ],
    }
    return item
      ? changeItemAction({ ...input, itemId: item.id, revision: item.revision }, editing)
      : openItemAction({ ...input, id, ownerId: ownerIds?.[0], visitId: visit?.id })
  }

  return (
    <ActionForm
      action={send}
      fixed={{}}
      submit={t(item ? "save" : "add")}
      done={t("saved")}
      onDone={(made) => router.push(itemPath(made.id))}
    >
      <TextField
        name="title"
        label={t("fields.title")}
        defaultValue={item?.title}
        maxLength={ITEM_LIMITS.title}
        required
      />
      <TextAreaField
        name="demand"
        label={t("fields.demand")}
        defaultValue={item?.demand}
        maxLength={ITEM_LIMITS.text}
      />
      <SourceFields {...props} />
      {item ? null : (
        <div className={TWO}>
          <UnitField units={choices.units} />
          <PersonOrName part="owner" />
        </div>
      )}
      {changed && !changed.mayCorrectDue ? (
        <p className="m-0 text-ink-2 text-sm">{t("form.bySteps")}</p>
      ) : (
        <div className={TWO}>
          <DayField
            name="handedOn"
            label={t("fields.handedOn")}
            defaultValue={handedOn}
            max={today}
            required
            onChange={(value) => setHandedOn(calendarDay.safeParse(value).data ?? today)}
          />
          <DueField
            label={t(item ? "form.correctDue" : "fields.due")}
            hint={item && t("form.correctDueHint", { day: dueText(item.due, t) })}
            required={!item}
            context={{ saidOn: handedOn, ownDays, mayStand: true }}
          />
        </div>
      )}
      <MoreFields
        label={t("form.moreFields")}
        defaultOpen={Boolean(item?.asker || item?.helpers.length || item?.checkPoints.length)}
      >
        <div className={TWO}>
          <PersonOrName part="asker" given={item && { id: item.askerId, name: item.asker }} />
          <SelectField
            name="supervisorId"
            label={t("fields.supervisor")}
            hint={t("form.supervisorHint")}
            defaultValue={item?.supervisorId ?? userId}
          >
            {namedOptions([...present, ...others])}
          </SelectField>
        </div>
        <HelperFields item={item} units={choices.units} />
        <CheckPointFields given={item?.checkPoints ?? []} />
      </MoreFields>
    </ActionForm>
  )
}
