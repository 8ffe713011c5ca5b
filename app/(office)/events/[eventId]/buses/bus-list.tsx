import { useLocale, useTranslations } from "next-intl"
import { Picker } from "@/components/core/directory/picker"
import { TellingDialog } from "@/components/core/notices/telling"
import { PhoneField } from "@/components/core/people-form/phone-field"
import { Badge } from "@/components/ui/badge"
import { SelectField, TextField } from "@/components/ui/field"
import { FieldGroup, namedOptions } from "@/components/ui/field-group"
import { List } from "@/components/ui/list/list"
import { MoreFields } from "@/components/ui/more-fields"
import { EmptyState, Panel } from "@/components/ui/panel"
import { stillListed } from "@/lib/core/people/rules/entry-kind"
import type { BusPageData, fleetChoices } from "@/lib/logistics/buses/queries/page-data"
import { takenSeats } from "@/lib/logistics/buses/rules/propose"
import { usualRiders } from "@/lib/logistics/buses/rules/shuttles"
import { partiesText, partyName } from "@/lib/logistics/buses/rules/words"
import type { Bus } from "@/lib/logistics/buses/schema"
import { MOST_BUS_SEATS } from "@/lib/logistics/buses/schema/inputs"
import { removeBusAction, saveBusAction } from "./actions"

type Props = { pageData: BusPageData; fleet: Awaited<ReturnType<typeof fleetChoices>> }

/** On a list up to this long, anybody is offered as a leader. */
const SHORT_LIST = 100

function BusForm({ pageData, fleet, bus }: Props & { bus?: Bus }) {
  const t = useTranslations("buses")
  const people = useTranslations("people")
  const participants = stillListed(pageData.context.participants)
  const riders = new Set(bus ? usualRiders(pageData, bus) : [])
  const staff = participants.filter(({ category }) => category === "STAFF")
  const others = participants.filter(
    ({ id, duty }) => participants.length <= SHORT_LIST || duty !== "" || riders.has(id),
  )
  const leaders = [...new Set([...staff, ...others])].map((person) => ({
    id: person.id,
    name: pageData.nameOf(person.id),
    groupName: partyName(person, people),
    duty: person.duty,
  }))
  const last = pageData.buses.at(-1)
  const names = [...pageData.buses, null].map((_, at) => t("busName", { number: at + 1 }))
  const nextName = names.find((name) => pageData.buses.every((other) => other.name !== name))
  const [hotel] = pageData.hotels.values()
  return (
    <TellingDialog
      size="sm"
      tone={last ? undefined : "primary"}
      label={t(bus ? "change" : "addBus")}
      about={bus?.name}
      submit={t("save")}
      action={saveBusAction}
      fixed={{ eventId: pageData.event.id, busId: bus?.id ?? null, revision: bus?.revision }}
    >
      <FieldGroup least={200}>
        <TextField
          key={bus?.name ?? nextName}
          name="name"
          label={t("busNameLabel")}
          required
          maxLength={20}
          defaultValue={bus?.name ?? nextName}
        />
        <TextField
          name="seats"
          label={t("seats")}
          hint={t("seatsHint")}
          type="number"
          min={1}
          max={MOST_BUS_SEATS}
          defaultValue={bus?.seats}
        />
        <TextField
          name="stop"
          label={t("stop")}
          hint={t("stopHint")}
          maxLength={60}
          defaultValue={bus?.stop ?? last?.stop ?? hotel}
        />
        <Picker
          name="leaderId"
          label={t("leader")}
          hint={t("leaderHint")}
          empty={t("noLeader")}
          from={leaders}
          given={[bus?.leaderId]}
        />
      </FieldGroup>
      {fleet.vehicles.length > 0 ? (
        <SelectField
          name="vehicleId"
          label={t("vehicle")}
          hint={t("vehicleHint")}
          defaultValue={fleet.vehicleOf.get(bus?.id ?? "") ?? ""}
        >
          <option value="">{t("hired")}</option>
          {namedOptions(fleet.vehicles.map(({ id, ...vehicle }) => ({ id, name: t("vehicleChoice", vehicle) })))}
        </SelectField>
      ) : null}
      <MoreFields label={t("moreBusFields")} defaultOpen={Boolean(bus?.plate || bus?.driverName || bus?.driverPhone)}>
        <FieldGroup>
          <TextField name="plate" label={t("plate")} maxLength={20} defaultValue={bus?.plate} />
          <TextField name="driverName" label={t("driver")} maxLength={40} defaultValue={bus?.driverName} />
          <PhoneField name="driverPhone" label={t("driverPhone")} maxLength={30} defaultValue={bus?.driverPhone} />
        </FieldGroup>
      </MoreFields>
    </TellingDialog>
  )
}

export function BusList({ pageData, fleet }: Props) {
  const t = useTranslations("buses")
  const people = useTranslations("people")
  const locale = useLocale()
  const rows = pageData.buses.map((bus) => {
    const taken = takenSeats(pageData, pageData.coming.length > 0 ? pageData.coming : pageData.shuttles, bus.id)
    const riders = usualRiders(pageData, bus).filter((id) => id !== bus.leaderId)
    return {
      key: bus.id,
      cells: [
        <span key="name" className="whitespace-nowrap">
          <b>{bus.name}</b> {bus.plate}
        </span>,
        <Badge key="seats" mark tone={taken > bus.seats ? "seal" : "neutral"}>
          {t("taken", { taken, seats: bus.seats })}
        </Badge>,
        bus.stop,
        pageData.nameOf(bus.leaderId) || (
          <Badge mark tone="amber">
            {t("noLeader")}
          </Badge>
        ),
        `${bus.driverName} ${pageData.seesNeeds ? bus.driverPhone : ""}`,
        partiesText(riders, pageData.context.participants, people, locale),
        pageData.mayPlan && (
          <span className="flex gap-2">
            <BusForm pageData={pageData} fleet={fleet} bus={bus} />
            <TellingDialog
              size="sm"
              label={t("remove")}
              about={bus.name}
              lead={t("removeBusLead", { count: riders.length })}
              submit={t("remove")}
              action={removeBusAction}
              fixed={{ eventId: pageData.event.id, busId: bus.id }}
            />
          </span>
        ),
      ],
    }
  })
  const columns = [
    t("bus"),
    t("seats"),
    t("stop"),
    t("leader"),
    t("driver"),
    t("riders"),
    ...(pageData.mayPlan ? [{ title: t("actions"), actions: true }] : []),
  ]
  return (
    <Panel title={t("fleet")} actions={pageData.mayPlan && <BusForm pageData={pageData} fleet={fleet} />}>
      {rows.length > 0 ? (
        <List label={t("fleet")} columns={columns} rows={rows} />
      ) : (
        <EmptyState title={t("noBuses")}>{t("noBusesNext")}</EmptyState>
      )}
    </Panel>
  )
}
