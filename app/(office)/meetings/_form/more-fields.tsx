"use client"

import { useTranslations } from "next-intl"
import { Picker } from "@/components/core/directory/picker"
import { RemarksField } from "@/components/core/meetings/remarks-field"
import { PhoneField } from "@/components/core/people-form/phone-field"
import { CheckField, TextAreaField, TextField } from "@/components/ui/field"
import { Link } from "@/components/ui/link"
import { traitsOf } from "@/lib/core/events/rules/assembly"
import { KEY_TASK_KINDS } from "@/lib/session/tasks/schema"
import type { FormChoices } from "@/lib/workflows/small-meetings/queries/choices"
import type { MeetingForm } from "@/lib/workflows/small-meetings/schema"
import { type FieldErrors, GroupError } from "./field-errors"
import type { ChangeForm } from "./use-kept-form"

/** `meetingId`: the meeting that is edited, whose agenda has a page of its own. */
type Props = {
  form: MeetingForm
  choices: FormChoices
  errors: FieldErrors
  meetingId?: string
  isBooking: boolean
  isSeries: boolean
  change: ChangeForm
}

/** What the notice says besides time and place, and who owns the key tasks. All of it may stay as it is. */
export function NoticeFields({ form, choices, errors, meetingId, isBooking, isSeries, change }: Props) {
  const t = useTranslations("smallMeetings.form")
  const kinds = useTranslations("tasks.kinds")
  const isNew = meetingId === undefined
  const ownName = choices.owners.find(({ id }) => id === choices.userId)?.name
  return (
    <div className="grid gap-3">
      <div className="grid gap-3 lg:grid-cols-2">
        {meetingId ? (
          <div className="grid content-start justify-items-start gap-1">
            <Link href={`/meetings/${meetingId}/agenda`} className="py-0.5 text-blue">
              {t("toAgenda")}
            </Link>
            <GroupError error={errors.agenda} />
          </div>
        ) : (
          <TextAreaField
            label={t("agenda")}
            hint={isSeries ? `${t("agendaOfFirst")} ${t("agendaHint")}` : t("agendaHint")}
            value={form.agenda}
            error={errors.agenda}
            onChange={({ target }) => change({ agenda: target.value })}
          />
        )}
        <RemarksField label={t("note")} hint={t("noteHint")} value={form} error={errors.note} onChange={change} />
      </div>
      <div className="grid gap-3 sm:grid-cols-2 lg:grid-cols-5">
        <TextField
          label={t("contactName")}
          maxLength={50}
          value={form.contactName}
          onChange={({ target }) => change({ contactName: target.value })}
        />
        <PhoneField
          label={t("contactPhone")}
          maxLength={30}
          value={form.contactPhone}
          onChange={({ target }) => change({ contactPhone: target.value })}
        />
        {KEY_TASK_KINDS.map((kind) => (
          <Picker
            key={kind}
            label={t("ownerOf", { task: kinds(kind) })}
            from={choices.owners}
            empty={isNew && traitsOf().hasSecretariat ? ownName : t(isNew ? "noTask" : "sameOwner")}
            value={[form.owners[kind]]}
            onChange={([owner]) => change({ owners: { ...form.owners, [kind]: owner?.id ?? "" } })}
          />
        ))}
      </div>
      {choices.shares && !isBooking ? (
        <CheckField
          label={t("restricted")}
          checked={form.restricted ?? false}
          onChange={({ target }) => change({ restricted: target.checked })}
        />
      ) : null}
    </div>
  )
}
