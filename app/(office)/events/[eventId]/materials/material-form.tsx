"use client"

import { useRouter } from "next/navigation"
import { useTranslations } from "next-intl"
import { type ReactNode, useId, useState } from "react"
import { FormDialog } from "@/components/ui/action-form"
import { CheckField, SelectField, TextField } from "@/components/ui/field"
import { FieldGroup, namedOptions, optionsFor } from "@/components/ui/field-group"
import { MoreFields } from "@/components/ui/more-fields"
import { TickGroups } from "@/components/ui/tick-groups"
import { DayField } from "@/components/ui/when-field"
import { possibleCategories } from "@/lib/core/people/rules/categories"
import { AUDIENCES, MATERIAL_FORMS, type Material } from "@/lib/day/materials/schema"
import { removeMaterialAction, saveMaterialAction } from "./actions"
import type { MaterialChoices } from "./choices"

type Props = {
  choices: MaterialChoices
  /** Without it a paper is added, by default to the meeting `meetingId`. */
  material?: Omit<Material, "versions" | "copies">
  meetingId?: string
  secret?: boolean
}

const Folded = ({ title, open, children }: { title: string; open: boolean; children: ReactNode }) => (
  <details open={open}>
    <summary className="py-1 text-blue">{title}</summary>
    {children}
  </details>
)

/** Who gets the paper, and who collects it. Until something is ticked, the audience follows the choice of a meeting. */
function PeopleFields({ choices, material, meeting, form }: Props & { meeting: string; form: string }) {
  const t = useTranslations("materials")
  const audience: readonly string[] = material?.audience ?? ["MEETING", ...(meeting ? [] : ["DEPUTY"])]
  const [ticked, setTicked] = useState<readonly string[] | null>(material ? audience : null)
  const isOffered = (kind: string): boolean =>
    kind === "MEETING"
      ? meeting !== ""
      : kind === "SPEAKER"
        ? possibleCategories().includes(kind)
        : choices.ofCongress || audience.includes(kind) || !["PRESIDIUM", "HEADS"].includes(kind)
  const collectors = choices.people.filter(
    ({ id }) => choices.staffIds.includes(id) || material?.collectorIds.includes(id),
  )
  return (
    <>
      <FieldGroup legend={t("fields.audience")} least={150}>
        {AUDIENCES.filter(isOffered).map((kind) => {
          const chosen = ticked ?? audience
          return (
            <CheckField
              key={kind}
              name="audience[]"
              value={kind}
              label={t(`audiences.${kind}`)}
              checked={chosen.includes(kind)}
              onChange={({ target }) =>
                setTicked(target.checked ? [...chosen, kind] : chosen.filter((other) => other !== kind))
              }
            />
          )
        })}
      </FieldGroup>
      <Folded title={t("readers")} open={Boolean(material?.readerIds.length)}>
        <TickGroups name="readerIds" legend={t("column.group")} things={choices.people} given={material?.readerIds} />
      </Folded>
      {form === "numbered" ? (
        <Folded title={t("collectors")} open>
          <p className="mt-0 mb-1 text-[13px] text-ink-2">{t("fields.collectorsHint")}</p>
          {collectors.length > 0 ? (
            <TickGroups
              name="collectorIds"
              legend={t("fields.staffGroup")}
              things={collectors}
              given={material?.collectorIds}
            />
          ) : null}
        </Folded>
      ) : null}
    </>
  )
}

function Fields({ choices, material, meetingId = "", secret }: Props) {
  const t = useTranslations("materials")
  const agendaId = useId()
  const [meeting, setMeeting] = useState(material ? (material.meetingId ?? "") : meetingId)
  const [form, setForm] = useState<string>(secret ? "numbered" : (material?.form ?? "printed"))
  return (
    <>
      {secret ? null : (
        <TextField name="title" label={t("fields.title")} defaultValue={material?.title} required maxLength={120} />
      )}
      <FieldGroup least={220}>
        <SelectField
          name="meetingId"
          label={t("column.meeting")}
          value={meeting}
          onChange={({ target }) => setMeeting(target.value)}
        >
          <option value="">{t("wholeEvent")}</option>
          {namedOptions(choices.meetings)}
        </SelectField>
        <TextField
          name="number"
          type="number"
          label={t("fields.number")}
          defaultValue={material?.number ?? choices.nextNumber}
          required
          min={1}
          max={999}
        />
        {secret ? null : (
          <>
            <SelectField
              name="form"
              label={t("fields.form")}
              value={form}
              onChange={({ target }) => setForm(target.value)}
            >
              {optionsFor(MATERIAL_FORMS, (value) => t(`forms.${value}`))}
            </SelectField>
            <SelectField name="secrecy" label={t("fields.secrecy")} defaultValue={material?.secrecy}>
              {optionsFor(["open", "internal"] as const, (value) => t(`secrecies.${value}`))}
            </SelectField>
          </>
        )}
      </FieldGroup>
      <datalist id={agendaId}>
        {optionsFor([...new Set(choices.meetings.find(({ id }) => id === meeting)?.agenda)], (title) => title)}
      </datalist>
      <PeopleFields choices={choices} material={material} meeting={meeting} form={form} />
      <MoreFields
        label={t("moreFields")}
        defaultOpen={
          Boolean(material?.agendaItem || material?.author || material?.leadDays || material?.dueOn) ||
          typeof material?.reserve === "number"
        }
      >
        <FieldGroup least={220}>
          {secret ? null : (
            <>
              <TextField
                name="agendaItem"
                label={t("fields.agendaItem")}
                defaultValue={material?.agendaItem}
                list={agendaId}
                maxLength={300}
                autoComplete="off"
              />
              <TextField name="author" label={t("column.author")} defaultValue={material?.author} maxLength={60} />
            </>
          )}
          <TextField
            name="leadDays"
            type="number"
            label={t("fields.leadDays")}
            hint={t("fields.leadDaysHint")}
            defaultValue={material?.leadDays ?? 0}
            min={0}
            max={90}
          />
          <DayField
            name="dueOn"
            label={t("fields.dueOn")}
            hint={t("fields.dueOnHint")}
            defaultValue={material?.dueOn}
          />
          {form === "screen" ? null : (
            <TextField
              name="reserve"
              type="number"
              label={t("fields.reserve")}
              hint={t("fields.reserveHint")}
              defaultValue={material?.reserve ?? ""}
              min={0}
              max={1000}
            />
          )}
        </FieldGroup>
      </MoreFields>
    </>
  )
}

/** Adds a paper or corrects one. A secret paper has a form of its own, in which no words can be typed. */
export function MaterialForm(props: Props) {
  const t = useTranslations("materials")
  const { choices, material, secret } = props
  return (
    <FormDialog
      wide
      tone={material || secret ? "plain" : "primary"}
      label={t(material ? "edit" : secret ? "addSecret" : "add")}
      lead={secret ? t("secretLead") : undefined}
      submit={t("save")}
      done={t("saved")}
      action={saveMaterialAction}
      fixed={{
        eventId: choices.eventId,
        ...(material ? { materialId: material.id, revision: material.revision } : {}),
        ...(secret ? ({ secrecy: "secret", form: "numbered" } as const) : {}),
      }}
    >
      <Fields {...props} />
    </FormDialog>
  )
}

export function RemoveMaterial({ eventId, materialId }: { eventId: string; materialId: string }) {
  const t = useTranslations("materials")
  const router = useRouter()
  return (
    <FormDialog
      tone="danger"
      label={t("remove")}
      lead={t("removeLead")}
      submit={t("remove")}
      action={removeMaterialAction}
      fixed={{ eventId, materialId }}
      onDone={() => router.replace(`/events/${eventId}/materials`)}
    />
  )
}
