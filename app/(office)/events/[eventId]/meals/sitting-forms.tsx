import { useLocale, useTranslations } from "next-intl"
import { TellingDialog } from "@/components/core/notices/telling"
import { CheckField, SelectField, TextAreaField, TextField } from "@/components/ui/field"
import { FieldGroup, namedOptions, optionsFor } from "@/components/ui/field-group"
import { MoreFields } from "@/components/ui/more-fields"
import { DayField, TimeField } from "@/components/ui/when-field"
import { kindRules } from "@/lib/core/meetings/schema/kinds"
import { possibleCategories } from "@/lib/core/people/rules/categories"
import { fromMinutes } from "@/lib/kernel/interval"
import { dayAndTime, dayOf, timeOf } from "@/lib/kernel/zoned"
import type { MealPageData } from "@/lib/logistics/meals/queries/meals"
import { AUDIENCES, MEAL_STYLES, type Sitting } from "@/lib/logistics/meals/schema"
import { planMealsAction, saveSittingAction } from "./actions"

type Props = { pageData: MealPageData }

const USUAL_WAVE = 150
const USUAL_MEALS = [
  { key: "breakfast", from: "07:00", to: "08:00" },
  { key: "lunch", from: "12:00", to: "13:00" },
  { key: "supper", from: "18:00", to: "19:00" },
] as const
const HEADS = { type: "number", min: 0, max: 20_000 } as const

function CategoryTicks({ ticked = [] }: { ticked?: readonly string[] }) {
  const t = useTranslations("meals")
  const people = useTranslations("people")
  return (
    <FieldGroup legend={t("onlyCategories")} least={110}>
      {possibleCategories().map((category) => (
        <CheckField
          key={category}
          name="categories[]"
          value={category}
          label={people(`category.${category}`)}
          defaultChecked={ticked.includes(category)}
        />
      ))}
    </FieldGroup>
  )
}

/** Three meals on each day of the event, in one form. */
export function PlanMealsForm({ pageData: { event, sittings, context } }: Props) {
  const t = useTranslations("meals")
  const isLodging = context.lodging.needs.length + context.lodging.stays.length > 0
  return (
    <TellingDialog
      wide
      tone={sittings.length > 0 ? undefined : "primary"}
      label={t("planMeals")}
      lead={t("planMealsLead")}
      submit={t("save")}
      action={planMealsAction}
      fixed={{ eventId: event.id }}
    >
      <FieldGroup least={160}>
        <DayField name="firstDay" label={t("firstDay")} required defaultValue={event.startsOn} />
        <DayField name="lastDay" label={t("lastDay")} required defaultValue={event.endsOn} />
        <TextField name="place" label={t("place")} maxLength={60} defaultValue={sittings[0]?.place} />
      </FieldGroup>
      {USUAL_MEALS.map(({ key, from, to }, at) => (
        <FieldGroup key={key} legend={t(`usual.${key}`)} least={120}>
          <input type="hidden" name={`meals.${at}.name`} value={t(`usual.${key}`)} />
          <CheckField name={`meals.${at}.wanted`} label={t("wanted")} defaultChecked />
          <TimeField
            name={`meals.${at}.from`}
            endField={`meals.${at}.to`}
            label={t("from")}
            required
            defaultValue={from}
          />
          <TimeField name={`meals.${at}.to`} label={t("to")} required defaultValue={to} />
          <TextField name={`meals.${at}.price`} label={t("price")} inputMode="decimal" maxLength={20} />
          <SelectField
            name={`meals.${at}.audience`}
            label={t("audience")}
            defaultValue={isLodging && key === "breakfast" ? "lodged" : "everybody"}
          >
            {optionsFor(["everybody", "lodged"] as const, (audience) => t(`audiences.${audience}`))}
          </SelectField>
        </FieldGroup>
      ))}
      <MoreFields label={t("morePlanFields")}>
        <TextField
          {...HEADS}
          name="waveSize"
          label={t("waveSize")}
          hint={t("waveSizeHint")}
          defaultValue={USUAL_WAVE}
        />
        <CategoryTicks />
      </MoreFields>
    </TellingDialog>
  )
}

export function SittingForm({ pageData: { event, sittings, context }, sitting }: Props & { sitting?: Sitting }) {
  const t = useTranslations("meals")
  const locale = useLocale()
  const { zone } = event
  const linked = new Set(sittings.filter((other) => other.id !== sitting?.id).map(({ meetingId }) => meetingId))
  const meetings = context.meetings
    .filter(
      ({ id, kind, cancelled }) =>
        id === sitting?.meetingId || (kindRules(kind).meal === "isMeal" && !cancelled && !linked.has(id)),
    )
    .map(({ id, title, from }) => ({
      id,
      name: from === null ? title : `${dayAndTime(fromMinutes(from), zone, locale)} ${title}`,
    }))
  const clock = (end: "from" | "to"): string =>
    sitting ? timeOf(fromMinutes(sitting[end]), zone) : USUAL_MEALS[1][end]
  const hasOptions =
    sitting &&
    (sitting.audience !== "everybody" ||
      Boolean(sitting.meetingId || sitting.categories.length || sitting.extra || sitting.extraPacked || sitting.note))
  return (
    <TellingDialog
      wide
      size="sm"
      label={t(sitting ? "change" : "add")}
      submit={t("save")}
      action={saveSittingAction}
      fixed={{ eventId: event.id, sittingId: sitting?.id ?? null, revision: sitting?.revision }}
    >
      <FieldGroup least={160}>
        <TextField
          name="name"
          label={t("name")}
          required
          maxLength={40}
          defaultValue={sitting?.name ?? t("usual.lunch")}
        />
        <DayField
          name="day"
          label={t("day")}
          defaultValue={sitting ? dayOf(fromMinutes(sitting.from), zone) : event.startsOn}
        />
        <TimeField name="from" label={t("from")} endField="to" defaultValue={clock("from")} />
        <TimeField name="to" label={t("to")} defaultValue={clock("to")} />
        <TextField name="place" label={t("place")} maxLength={60} defaultValue={sitting?.place} />
        <TextField
          name="price"
          label={t("price")}
          inputMode="decimal"
          maxLength={20}
          defaultValue={sitting?.priceFen ? sitting.priceFen / 100 : ""}
        />
      </FieldGroup>
      <MoreFields label={t("moreSittingFields")} defaultOpen={hasOptions}>
        <FieldGroup least={160}>
          <SelectField name="audience" label={t("audience")} defaultValue={sitting?.audience}>
            {optionsFor(AUDIENCES, (audience) => t(`audiences.${audience}`))}
          </SelectField>
          <SelectField name="style" label={t("style")} defaultValue={sitting?.style}>
            {optionsFor(MEAL_STYLES, (style) => t(`styles.${style}`))}
          </SelectField>
        </FieldGroup>
        <SelectField
          name="meetingId"
          label={t("meeting")}
          hint={t("meetingHint")}
          defaultValue={sitting?.meetingId ?? ""}
        >
          <option value="">{t("noMeeting")}</option>
          {namedOptions(meetings)}
        </SelectField>
        <CategoryTicks ticked={sitting?.categories} />
        <FieldGroup least={200}>
          <TextField
            {...HEADS}
            name="extra"
            label={t("extra")}
            hint={t("extraHint")}
            defaultValue={sitting?.extra ?? 0}
          />
          <TextField {...HEADS} name="extraPacked" label={t("extraPacked")} defaultValue={sitting?.extraPacked ?? 0} />
          <TextField
            {...HEADS}
            name="waveSize"
            label={t("waveSize")}
            hint={t("waveSizeHint")}
            defaultValue={sitting?.waveSize ?? USUAL_WAVE}
          />
        </FieldGroup>
        <TextAreaField name="note" label={t("note")} rows={2} maxLength={500} defaultValue={sitting?.note} />
      </MoreFields>
    </TellingDialog>
  )
}
