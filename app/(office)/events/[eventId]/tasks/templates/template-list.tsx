"use client"

import { useLocale, useTranslations } from "next-intl"
import { useState } from "react"
import { paperAddress } from "@/components/session/documents/paper-address"
import { FormDialog } from "@/components/ui/action-form"
import { LinkButton } from "@/components/ui/button"
import { CheckField, SelectField } from "@/components/ui/field"
import { namedOptions } from "@/components/ui/field-group"
import { FileLink } from "@/components/ui/file-link"
import { Callout, Panel } from "@/components/ui/panel"
import { type Sentence, sentenceText } from "@/lib/kernel/sentence"
import { applyTemplateAction, removeTemplateAction } from "../actions"

type Props = {
  eventId: string
  mayEdit: boolean
  templates: readonly { name: string; items: number; own: boolean }[]
  meetings: readonly { id: string; name: string }[]
}

/** Templates to apply, to take away as a workbook and to bring back changed. What could not be done as written is said below. */
export function TemplateList({ eventId, mayEdit, templates, meetings }: Props) {
  const t = useTranslations("tasks")
  const locale = useLocale()
  const [applied, setTold] = useState<{ title: string; notes: readonly Sentence[] } | null>(null)
  const upload = mayEdit && (
    <LinkButton size="sm" href={`/events/${eventId}/tasks/templates/import`}>
      {t("template.upload")}
    </LinkButton>
  )
  return (
    <>
      <Panel title={t("template.list")} aside={t("template.listLead")} actions={upload}>
        <ul className="m-0 list-none p-0">
          {templates.map(({ name, items, own }) => (
            <li
              key={name}
              className="flex flex-wrap items-center gap-2 border-line-2 border-b px-4 py-2 last:border-b-0"
            >
              <span className="min-w-48 flex-1">
                <strong>{name}</strong>{" "}
                <span className="text-ink-2">{t("template.items", { count: items, own: String(own) })}</span>
              </span>
              {own && mayEdit ? (
                <FormDialog
                  size="sm"
                  label={t("remove")}
                  about={name}
                  lead={t("template.removeLead")}
                  submit={t("remove")}
                  action={removeTemplateAction}
                  fixed={{ eventId, name }}
                />
              ) : null}
              <FileLink size="sm" href={paperAddress(eventId, "tasks", { paper: "template", of: name })}>
                {t("template.download")}
              </FileLink>
              <FormDialog
                size="sm"
                label={t("template.apply")}
                about={name}
                lead={t("template.applyLead")}
                submit={t("template.apply")}
                action={applyTemplateAction}
                fixed={{ eventId, name }}
                onDone={({ tasks, notes }) => setTold({ title: t("template.applied", { count: tasks }), notes })}
              >
                <SelectField name="meetingId" label={t("template.for")}>
                  <option value="">{t("wholeEvent")}</option>
                  {namedOptions(meetings)}
                </SelectField>
                <CheckField name="all" label={t("template.all")} />
              </FormDialog>
            </li>
          ))}
        </ul>
      </Panel>
      {applied ? (
        <Callout tone={applied.notes.length > 0 ? "amber" : "pine"} title={applied.title}>
          {[...new Set(applied.notes.map((note) => sentenceText(t, note, { locale, zone: "UTC" })))].map((text) => (
            <p key={text} className="m-0">
              {text}
            </p>
          ))}
        </Callout>
      ) : null}
    </>
  )
}
