import { useTranslations } from "next-intl"
import { Picker } from "@/components/core/directory/picker"
import { TellingDialog } from "@/components/core/notices/telling"
import { CheckField, TextField } from "@/components/ui/field"
import { FieldGroup } from "@/components/ui/field-group"
import { MoreFields } from "@/components/ui/more-fields"
import { DayAndTimeField } from "@/components/ui/when-field"
import { searchablePeople } from "@/lib/core/people/queries/search-keys"
import { stillListed } from "@/lib/core/people/rules/entry-kind"
import { fromMinutes } from "@/lib/kernel/interval"
import { fieldOfInstant } from "@/lib/kernel/zoned"
import type { BusPageData } from "@/lib/logistics/buses/queries/page-data"
import { partyName } from "@/lib/logistics/buses/rules/words"
import type { Arrival } from "@/lib/logistics/buses/schema/arrival"
import { saveArrivalAction } from "../actions"

/** The id of the page's list of stations, hotels and other places. */
export const PLACES = "arrival-places"

type Given = Partial<Omit<Arrival, "due">> & { participationId: string; due: number | null }

/** Enters an arrival. `given`: the person, with what is known of theirs. */
export function ArrivalForm({
  pageData,
  label,
  lead,
  given,
}: {
  pageData: BusPageData
  label: string
  lead?: string
  given?: Given
}) {
  const t = useTranslations("buses")
  const people = useTranslations("people")
  const { event, nameOf } = pageData
  const entered = new Set(pageData.arrivals.map(({ participationId }) => participationId))
  const choices = (given ? [] : stillListed(pageData.context.participants))
    .filter(({ id }) => !entered.has(id))
    .map((person) => ({ id: person.id, name: nameOf(person.id), groupName: partyName(person, people) }))
  return (
    <TellingDialog
      size="sm"
      label={label}
      lead={lead}
      about={given && nameOf(given.participationId)}
      submit={t("save")}
      action={saveArrivalAction}
      fixed={{ eventId: event.id, ...(given && { participationId: given.participationId }) }}
    >
      {given ? null : <Picker name="participationId" required label={t("name")} from={searchablePeople(choices)} />}
      <FieldGroup least={200}>
        <DayAndTimeField
          name="due"
          label={t("arrivals.due")}
          required
          defaultValue={given?.due ? fieldOfInstant(fromMinutes(given.due), event.zone) : undefined}
        />
        <TextField
          name="station"
          label={t("arrivals.station")}
          list={PLACES}
          maxLength={40}
          defaultValue={given?.station}
        />
        <TextField name="service" label={t("arrivals.service")} maxLength={20} defaultValue={given?.service} />
      </FieldGroup>
      <CheckField name="fetched" label={t("arrivals.fetched")} defaultChecked={given?.fetched ?? true} />
      <CheckField name="atNight" label={t("arrivals.atNight")} />
      <MoreFields label={t("arrivals.moreFields")} defaultOpen={Boolean(given?.along || given?.destination)}>
        <FieldGroup least={200}>
          <TextField
            name="along"
            label={t("arrivals.alongCount")}
            type="number"
            min={0}
            max={30}
            defaultValue={given?.along ?? 0}
          />
          <TextField
            name="destination"
            label={t("arrivals.destination")}
            hint={t("arrivals.destinationHint")}
            list={PLACES}
            maxLength={40}
            defaultValue={given?.destination}
          />
        </FieldGroup>
      </MoreFields>
    </TellingDialog>
  )
}
