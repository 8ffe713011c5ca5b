import { useTranslations } from "next-intl"
import type { ReactElement } from "react"
import { ActionForm } from "@/components/ui/action-form"
import { CheckField, SelectField, TextField } from "@/components/ui/field"
import { Panel } from "@/components/ui/panel"
import { DayField } from "@/components/ui/when-field"
import { GUEST_LIST_LIMITS, type Question, type ReplyForm } from "@/lib/core/guest-list/schema"
import { saveReplyFormAction } from "./actions"

type Props = { eventId: string; form: ReplyForm; questions: readonly Question[] }

export function FormSettings({ eventId, form, questions }: Props): ReactElement {
  const t = useTranslations("guestList")
  return (
    <Panel title={t("form.settings")}>
      <div className="p-4">
        <ActionForm action={saveReplyFormAction} fixed={{ eventId }} submit={t("save")} done={t("form.saved")}>
          <CheckField key={String(form.isOpen)} name="isOpen" label={t("form.isOpen")} defaultChecked={form.isOpen} />
          <DayField name="lastDay" label={t("form.lastDay")} defaultValue={form.lastDay} />
          <TextField
            name="places"
            type="number"
            min={1}
            max={100_000}
            label={t("form.places")}
            hint={t("form.placesHint")}
            defaultValue={form.places ?? ""}
          />
          <TextField
            name="mostGuests"
            type="number"
            required
            min={0}
            max={GUEST_LIST_LIMITS.guests}
            label={t("form.mostGuests")}
            defaultValue={form.mostGuests}
          />
          <SelectField name="guestsAtId" label={t("form.guestsAt")} defaultValue={form.guestsAtId ?? ""}>
            <option value="">{t("form.guestsAsHost")}</option>
            {questions
              .filter(({ kind }) => kind === "YES_NO")
              .map(({ id, label, options }) => (
                <option key={id} value={id}>
                  {t("form.guestsOnly", { title: options[0]?.sessions[0]?.title ?? label })}
                </option>
              ))}
          </SelectField>
        </ActionForm>
      </div>
    </Panel>
  )
}
