import { useTranslations } from "next-intl"
import { PersonPicker } from "@/components/core/directory/person-picker"
import { FormDialog } from "@/components/ui/action-form"
import { CheckField, SelectField, TextAreaField, TextField } from "@/components/ui/field"
import { FieldGroup, optionsFor } from "@/components/ui/field-group"
import { Link } from "@/components/ui/link"
import { List } from "@/components/ui/list/list"
import { Panel } from "@/components/ui/panel"
import { SEXES } from "@/lib/core/people/schema/fields"
import type { VisitPageData } from "@/lib/logistics/visits/queries/visit"
import type { Side, VisitPerson } from "@/lib/logistics/visits/schema"
import {
  addVisitPeopleAction,
  editVisitGuestAction,
  removeVisitPersonAction,
  replaceVisitGuestAction,
} from "../../actions"

type Props = { pageData: VisitPageData; side: Side }

function AddDialog({ pageData: { event, visit }, side }: Props) {
  const t = useTranslations("visits")
  const isGuest = side === "guest"
  return (
    <FormDialog
      label={t(`people.add.${side}`)}
      lead={isGuest ? t("people.guestsLead") : undefined}
      size="sm"
      action={addVisitPeopleAction}
      fixed={{ eventId: event.id, side }}
      submit={t("add")}
    >
      {isGuest ? null : <PersonPicker name="personIds" label={t("people.fromDirectory")} />}
      <TextAreaField
        name="names"
        label={t(isGuest ? "people.names" : "people.otherNames")}
        hint={t("people.namesHint")}
        rows={isGuest ? 6 : 2}
        required={isGuest}
      />
      {!isGuest && visit.stops.length > 0 ? (
        <CheckField name="everywhere" label={t("people.everywhere")} defaultChecked />
      ) : null}
    </FormDialog>
  )
}

function GuestFields({ guest }: { guest: Pick<VisitPerson, "name" | "sex" | "unit" | "post"> }) {
  const t = useTranslations("visits")
  return (
    <>
      <FieldGroup least={200}>
        <TextField name="name" label={t("people.name")} maxLength={50} defaultValue={guest.name} required />
        <SelectField name="sex" label={t("people.sex")} defaultValue={guest.sex ?? ""}>
          <option value="">—</option>
          {optionsFor(SEXES, (sex) => t(`people.sexes.${sex}`))}
        </SelectField>
      </FieldGroup>
      <TextField name="unit" label={t("people.unit")} maxLength={200} defaultValue={guest.unit} />
      <TextField name="post" label={t("people.post")} maxLength={200} defaultValue={guest.post} />
    </>
  )
}

function PersonDialogs({ eventId, side, person }: { eventId: string; side: Side; person: VisitPerson }) {
  const t = useTranslations("visits")
  const fixed = { eventId, participationId: person.id }
  const opener = { about: person.name, size: "sm", tone: "quiet" } as const
  return (
    <span className="inline-flex gap-1">
      {side === "guest" ? (
        <>
          <FormDialog {...opener} label={t("change")} action={editVisitGuestAction} fixed={fixed} submit={t("save")}>
            <GuestFields guest={person} />
          </FormDialog>
          <FormDialog
            {...opener}
            label={t("people.replace")}
            lead={t("people.replaceLead")}
            action={replaceVisitGuestAction}
            fixed={fixed}
            submit={t("people.replace")}
          >
            <GuestFields guest={{ name: "", sex: null, unit: person.unit, post: "" }} />
          </FormDialog>
        </>
      ) : null}
      <FormDialog
        {...opener}
        label={t("people.remove")}
        lead={t(side === "guest" ? "people.removeGuestLead" : "people.removeLead")}
        action={removeVisitPersonAction}
        fixed={fixed}
        submit={t("people.remove")}
      />
    </span>
  )
}

/** The guests, the inspecting deputies or the hosts. A name leads to that person's details and personal link. */
export function PeoplePanel({ pageData, side }: Props) {
  const t = useTranslations("visits")
  const { event, visit, mayEdit, mayRun } = pageData
  const people = side === "host" ? visit.hosts : visit.visitors
  const title = side === "host" ? t("hosts") : t(`visitors.${visit.kind}`)
  const rows = people.map((person) => ({
    key: person.id,
    cells: [
      mayRun ? (
        <Link key="name" href={`/events/${event.id}/people/${person.id}`} className="whitespace-nowrap text-blue">
          {person.name}
        </Link>
      ) : (
        person.name
      ),
      [person.sex && t(`people.sexes.${person.sex}`), person.unit, person.post].filter(Boolean).join(" · "),
      mayEdit ? <PersonDialogs key="dialogs" eventId={event.id} side={side} person={person} /> : null,
    ],
  }))
  const columns = [t("people.name"), t("people.details"), ...(mayEdit ? [{ title: t("actions"), actions: true }] : [])]
  return (
    <Panel
      title={title}
      aside={t("people.count", { count: people.length })}
      actions={mayEdit ? <AddDialog pageData={pageData} side={side} /> : null}
    >
      <List label={title} columns={columns} rows={rows} empty={t(`people.none.${side}`)} />
    </Panel>
  )
}
