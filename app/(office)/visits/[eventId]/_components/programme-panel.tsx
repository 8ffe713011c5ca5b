import { useLocale, useTranslations } from "next-intl"
import { useYuan, YuanField } from "@/app/(office)/events/[eventId]/costs/_components/money"
import { FormDialog } from "@/components/ui/action-form"
import { Badge } from "@/components/ui/badge"
import { SelectField, TextAreaField, TextField } from "@/components/ui/field"
import { FieldGroup } from "@/components/ui/field-group"
import { List } from "@/components/ui/list/list"
import { Panel } from "@/components/ui/panel"
import { DayField, TimeField } from "@/components/ui/when-field"
import { fromMinutes } from "@/lib/kernel/interval"
import { dayOf, timeOf } from "@/lib/kernel/zoned"
import type { VisitPageData } from "@/lib/logistics/visits/queries/visit"
import { headsAt, mealsAmong, mostHostsAtTable, proposedAtTable } from "@/lib/logistics/visits/rules/meals"
import { namesOf, stopTime } from "@/lib/logistics/visits/rules/words"
import type { Visit, VisitMeal, VisitStop } from "@/lib/logistics/visits/schema"
import { removeVisitStopAction, saveVisitStopAction } from "../../actions"
import { AttendeeTicks, attendeesOf, Proposals } from "./fields"

const LUNCH = { from: "12:00", to: "13:00" }

function MealFields({ visit, meal }: { visit: Visit; meal: VisitMeal | null | undefined }) {
  const t = useTranslations("visits")
  const working = meal?.working ?? !mealsAmong(visit.stops).some((stop) => stop.meal.working)
  return (
    <FieldGroup least={200}>
      {visit.kind === "reception" ? (
        <SelectField name="meal.paidBy" label={t("meals.paidBy")} defaultValue={working ? "office" : "guests"}>
          <option value="office">{t("meals.working")}</option>
          <option value="guests">{t("meals.charged")}</option>
        </SelectField>
      ) : null}
      <YuanField name="meal.price" label={t("meals.price")} fen={meal?.priceFen} required />
      <TextField
        name="meal.extra"
        type="number"
        min={0}
        max={100}
        label={t("meals.extra")}
        defaultValue={meal?.extra ?? 0}
      />
      {meal ? (
        <TextField
          name="meal.served"
          type="number"
          min={0}
          label={t("meals.served")}
          hint={t("meals.servedHint")}
          defaultValue={meal.served ?? ""}
        />
      ) : null}
    </FieldGroup>
  )
}

function StopDialog({
  pageData: { event, visit, choices },
  stop,
  isMeal,
}: {
  pageData: VisitPageData
  stop?: VisitStop
  isMeal: boolean
}) {
  const t = useTranslations("visits")
  const { zone } = event
  const last = visit.stops.at(-1)
  const clock = (minute: number): string => timeOf(fromMinutes(minute), zone)
  const day = (stop ?? last) ? dayOf(fromMinutes(stop?.from ?? last?.from ?? 0), zone) : event.startsOn
  const times = stop
    ? { from: clock(stop.from), to: clock(stop.to) }
    : isMeal
      ? LUNCH
      : { from: last && clock(last.to), to: "" }
  const isTable = isMeal && visit.kind === "reception"
  const most = mostHostsAtTable(visit.visitors.length, visit.standard)
  const proposed = isTable ? proposedAtTable(visit) : attendeesOf(visit)
  return (
    <FormDialog
      label={t(stop ? "change" : isMeal ? "meals.add" : "programme.add")}
      about={stop?.title}
      tone={stop ? "quiet" : "plain"}
      size="sm"
      action={saveVisitStopAction}
      fixed={{ eventId: event.id, stopId: stop?.id ?? null, revision: stop?.revision ?? null }}
      submit={t("save")}
    >
      <TextField
        name="title"
        label={t("programme.what")}
        maxLength={80}
        defaultValue={stop?.title ?? (isMeal ? t("meals.lunch") : "")}
        required
      />
      <FieldGroup>
        <DayField name="day" label={t("day")} defaultValue={day} required />
        <TimeField name="from" endField="to" label={t("programme.from")} defaultValue={times.from} required />
        <TimeField name="to" label={t("programme.to")} defaultValue={times.to} required />
      </FieldGroup>
      <TextField name="place" label={t("place")} list="stop-places" maxLength={80} defaultValue={stop?.place} />
      <Proposals id="stop-places" names={choices.placeNames} />
      {isMeal ? <MealFields visit={visit} meal={stop?.meal} /> : null}
      <AttendeeTicks
        legend={isTable ? t("meals.hostsAtMost", { most }) : t(`attendees.${visit.kind}`)}
        people={attendeesOf(visit)}
        isTicked={({ id }) => (stop?.attendees ?? proposed).some((other) => other.id === id)}
      />
      <TextAreaField name="note" label={t("programme.note")} rows={2} maxLength={500} defaultValue={stop?.note} />
    </FormDialog>
  )
}

/** The programme with its meals. */
export function ProgrammePanel({ pageData }: { pageData: VisitPageData }) {
  const t = useTranslations("visits")
  const locale = useLocale()
  const yuan = useYuan()
  const { event, visit, mayEdit } = pageData
  const rows = visit.stops.map((stop) => {
    const { id, title, note, meal } = stop
    return {
      key: id,
      cells: [
        <span key="time" className="whitespace-nowrap">
          {stopTime(stop, event.zone, locale)}
        </span>,
        <div key="what" className="break-words">
          <span className="mr-2 font-medium">{title}</span>
          {meal && visit.kind === "reception" ? (
            <Badge tone="blue">{t(meal.working ? "meals.working" : "meals.charged")}</Badge>
          ) : null}
          {meal ? (
            <div className="text-ink-2">
              {t("meals.summary", { count: headsAt(visit, { ...stop, meal }), price: yuan(meal.priceFen) })}
            </div>
          ) : null}
          {note ? <div className="whitespace-pre-line text-ink-2">{note}</div> : null}
        </div>,
        stop.place,
        namesOf(stop.attendees, locale),
        mayEdit ? (
          <span key="dialogs" className="inline-flex gap-1">
            <StopDialog pageData={pageData} stop={stop} isMeal={meal !== null} />
            <FormDialog
              label={t("delete")}
              about={title}
              size="sm"
              tone="quiet"
              action={removeVisitStopAction}
              fixed={{ eventId: event.id, stopId: id }}
              submit={t("delete")}
            />
          </span>
        ) : null,
      ],
    }
  })
  const columns = [
    t("time"),
    t("programme.what"),
    t("place"),
    t(`attendees.${visit.kind}`),
    ...(mayEdit ? [{ title: t("actions"), actions: true }] : []),
  ]
  const adding = (
    <>
      <StopDialog pageData={pageData} isMeal={false} />
      <StopDialog pageData={pageData} isMeal />
    </>
  )
  return (
    <Panel title={t("programme.title")} actions={mayEdit ? adding : null}>
      <List fixed label={t("programme.title")} columns={columns} rows={rows} empty={t("programme.none")} />
    </Panel>
  )
}
