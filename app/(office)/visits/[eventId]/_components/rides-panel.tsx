import { useLocale, useTranslations } from "next-intl"
import { FormDialog } from "@/components/ui/action-form"
import { SelectField, TextField } from "@/components/ui/field"
import { FieldGroup, namedOptions } from "@/components/ui/field-group"
import { List } from "@/components/ui/list/list"
import { Panel } from "@/components/ui/panel"
import { DayField, TimeField } from "@/components/ui/when-field"
import type { ServedRequest } from "@/lib/cars/cars/queries/requests"
import { fromMinutes } from "@/lib/kernel/interval"
import { dayAndTime, dayOf, timeOf } from "@/lib/kernel/zoned"
import { boardingOf } from "@/lib/logistics/buses/rules/boarding"
import type { VisitPageData } from "@/lib/logistics/visits/queries/visit"
import { rideWords } from "@/lib/logistics/visits/queries/words"
import { cancelVisitRideAction, saveVisitBusLeaderAction, saveVisitRideAction } from "../../actions"
import { AttendeeTicks, attendeesOf, Proposals } from "./fields"

function RideDialog({
  pageData: { event, visit, choices },
  ride,
  about,
}: {
  pageData: VisitPageData
  ride?: ServedRequest
  about?: string
}) {
  const t = useTranslations("visits")
  const clock = (minute: number | null | undefined): string => (minute ? timeOf(fromMinutes(minute), event.zone) : "")
  return (
    <FormDialog
      label={t(ride ? "change" : "rides.add")}
      about={about}
      lead={t(`rides.leads.${visit.kind}`)}
      tone={ride ? "quiet" : "plain"}
      size="sm"
      action={saveVisitRideAction}
      fixed={{ eventId: event.id, requestId: ride?.id ?? null }}
      submit={t("save")}
    >
      <FieldGroup least={200}>
        <TextField
          name="fromId"
          label={t("rides.from")}
          list="car-places"
          maxLength={40}
          defaultValue={ride?.fromName}
          required
        />
        <TextField
          name="toId"
          label={t("rides.to")}
          list="car-places"
          maxLength={40}
          defaultValue={ride?.toName}
          required
        />
      </FieldGroup>
      <Proposals id="car-places" names={choices.carPlaces} />
      <FieldGroup>
        <DayField
          name="day"
          label={t("day")}
          defaultValue={ride ? dayOf(fromMinutes(ride.at), event.zone) : event.startsOn}
          required
        />
        <TimeField name="time" endField="backTime" label={t("rides.time")} defaultValue={clock(ride?.at)} required />
        <TimeField
          name="backTime"
          label={t("rides.backTime")}
          hint={t("rides.backHint")}
          defaultValue={clock(ride?.backAt)}
        />
        {visit.kind === "reception" ? (
          <TextField
            name="guests"
            type="number"
            min={0}
            max={visit.visitors.length}
            label={t("rides.guests")}
            defaultValue={ride?.groupCount ?? visit.visitors.length}
            required
          />
        ) : null}
      </FieldGroup>
      <AttendeeTicks
        legend={t("rides.riders")}
        people={attendeesOf(visit)}
        isTicked={({ personId }) => ride?.riderIds.includes(personId) ?? true}
      />
    </FormDialog>
  )
}

/** Who calls the roll of an inspection. */
function BusLeader({ pageData: { event, visit, busLeaderId, mayEdit } }: { pageData: VisitPageData }) {
  const t = useTranslations("visits")
  const people = [...visit.hosts, ...visit.visitors]
  const leader = people.find(({ id }) => id === busLeaderId)
  return (
    <>
      {leader ? <span className="text-ink-2 text-sm">{t("rollCall.ledBy", { name: leader.name })}</span> : null}
      {mayEdit ? (
        <FormDialog
          label={t("rollCall.name")}
          lead={t("rollCall.lead")}
          size="sm"
          action={saveVisitBusLeaderAction}
          fixed={{ eventId: event.id }}
          submit={t("save")}
        >
          <SelectField name="leaderId" label={t("rollCall.leader")} defaultValue={busLeaderId}>
            <option value="">{t("rollCall.nobody")}</option>
            {namedOptions(people)}
          </SelectField>
        </FormDialog>
      ) : null}
    </>
  )
}

/** How many are aboard at each departure, once somebody calls the roll. */
function Boarded({ pageData: { event, departures } }: { pageData: VisitPageData }) {
  const t = useTranslations("visits")
  const ofBuses = useTranslations("buses")
  const locale = useLocale()
  const rows = departures.map(({ key, from, start, end, riders, marks }) => {
    const { aboard, ownWay, expected } = boardingOf(riders, marks)
    const count = ofBuses("phonePage.count", { expected, aboard: aboard.length, ownWay: ownWay.length })
    return { key, cells: [dayAndTime(fromMinutes(from), event.zone, locale), `${start} → ${end}`, count] }
  })
  const title = ofBuses("phonePage.title")
  return (
    <List fixed label={title} columns={[t("time"), t("rides.route"), title]} rows={rows} empty={t("rollCall.none")} />
  )
}

/** The visit's requests for cars, with what the dispatcher has made of them. */
export function RidesPanel({ pageData }: { pageData: VisitPageData }) {
  const t = useTranslations("visits")
  const locale = useLocale()
  const { event, visit, requests, mayEdit, seesPhones } = pageData
  const rows = requests.map((ride) => {
    const { time, route, heads, car } = rideWords(ride, seesPhones, event.zone, locale)
    const isOpen = mayEdit && ride.rides.every(({ state }) => state === "PLANNED")
    const dialogs = (
      <span key="dialogs" className="inline-flex gap-1">
        <RideDialog pageData={pageData} ride={ride} about={route} />
        <FormDialog
          label={t("rides.cancel")}
          about={route}
          size="sm"
          tone="quiet"
          action={cancelVisitRideAction}
          fixed={{ eventId: event.id, requestId: ride.id }}
          submit={t("rides.cancel")}
        />
      </span>
    )
    const hosts = ride.riderIds.filter((id) => visit.hosts.some(({ personId }) => personId === id)).length
    const seats = visit.hosts.length > 0 ? t("rides.seats", { heads, hosts }) : heads
    return { key: ride.id, cells: [time, route, seats, car, isOpen ? dialogs : null] }
  })
  const columns = [
    t("time"),
    t("rides.route"),
    t("rides.heads"),
    t("rides.car"),
    ...(mayEdit ? [{ title: t("actions"), actions: true }] : []),
  ]
  const actions = (
    <>
      {visit.kind === "inspection" ? <BusLeader pageData={pageData} /> : null}
      {mayEdit ? <RideDialog pageData={pageData} /> : null}
    </>
  )
  return (
    <Panel title={t("rides.title")} actions={actions}>
      <List fixed label={t("rides.title")} columns={columns} rows={rows} empty={t("rides.none")} />
      {pageData.busLeaderId ? <Boarded pageData={pageData} /> : null}
    </Panel>
  )
}
