import { getTranslations } from "next-intl/server"
import { buttonClass } from "@/components/ui/button"
import { SelectField, TextField } from "@/components/ui/field"
import { DayField } from "@/components/ui/when-field"
import type { AuditFilter } from "@/lib/core/audit/schema"
import { messageOfData } from "@/lib/kernel/sentence"

type Props = { filter: AuditFilter; nouns: readonly string[]; events: readonly { id: string; title: string }[] }

/** The filters of the log beside its search for a subject. */
export async function AuditFilterFields({ filter, nouns, events }: Props) {
  const t = await getTranslations("audit")
  const noun = filter.what.split(".")[0] ?? ""
  return (
    <>
      <TextField className="w-28" name="who" label={t("filter.who")} defaultValue={filter.who} maxLength={100} />
      <SelectField className="w-32" name="what" label={t("filter.what")} defaultValue={noun}>
        <option value="">{t("filter.all")}</option>
        {nouns.map((name) => (
          <option key={name} value={name}>
            {t.has(`nouns.${name}`) ? messageOfData(t, `nouns.${name}`) : name}
          </option>
        ))}
      </SelectField>
      <SelectField className="w-44" name="eventId" label={t("filter.event")} defaultValue={filter.eventId}>
        <option value="">{t("filter.all")}</option>
        {events.map((event) => (
          <option key={event.id} value={event.id}>
            {event.title}
          </option>
        ))}
      </SelectField>
      <DayField className="w-40" name="from" label={t("filter.from")} defaultValue={filter.from} />
      <DayField className="w-40" name="to" label={t("filter.to")} defaultValue={filter.to} />
      {/* The page is loaded anew, so that the fields forget what was typed. */}
      <a href="/admin/audit" className={buttonClass("quiet")}>
        {t("clear")}
      </a>
    </>
  )
}
