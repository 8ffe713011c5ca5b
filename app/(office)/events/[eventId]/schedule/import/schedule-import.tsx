"use client"

import { useLocale, useTranslations } from "next-intl"
import { ImportWizard } from "@/components/core/import-wizard/import-wizard"
import type { Choosing } from "@/components/core/import-wizard/types"
import { LinkButton } from "@/components/ui/button"
import { SelectField } from "@/components/ui/field"
import { Callout } from "@/components/ui/panel"
import { SCHEDULE_FIELDS, WITHOUT_END } from "@/lib/core/meetings/rules/import/fields"
import type { AnyPreview, AnyWritten } from "@/lib/core/meetings/store/import-any"
import { decodeOutcome } from "@/lib/kernel/encoded"
import { clauses } from "@/lib/kernel/listed"
import type { confirmScheduleAction, previewScheduleAction } from "./actions"
import { ProgrammeAside } from "./programme-aside"

type Props = { eventId: string; preview: typeof previewScheduleAction; confirm: typeof confirmScheduleAction }

/** The import of a schedule: the generic wizard with the columns and consequences of a schedule, programme or calendar. */
export function ScheduleImport({ eventId, preview, confirm }: Props) {
  const t = useTranslations("schedule")
  const exchange = useTranslations("exchange")
  const fields = SCHEDULE_FIELDS.map(({ key, required }) => ({ key, label: t(`importing.fields.${key}`), required }))
  const blocked = ({ programme }: AnyPreview): string | null => {
    if (!programme) return null
    if (programme.faults.length > 0) return exchange("blocked.faults")
    return programme.rooms.some(({ waiting }) => waiting > 0) ? exchange("blocked.rooms") : null
  }
  const valueWords = (field: string, value: string): string =>
    field === "cancelled" ? exchange(value === "true" ? "values.cancelled" : "values.held") : value
  return (
    <ImportWizard<AnyPreview, AnyWritten>
      fields={[...fields, { key: "people", label: exchange("fields.people") }]}
      lead={exchange("lead")}
      accept=".xml,.json,.ics"
      preview={(file, choices) => preview({ eventId, file, choices }).then(decodeOutcome)}
      confirm={(file, choices, digest) => confirm({ eventId, file, choices, digest })}
      blocked={blocked}
      valueWords={valueWords}
      aside={(shown, choosing) => (
        <>
          {shown.programme ? <ProgrammeAside programme={shown.programme} choosing={choosing} /> : null}
          <WithoutEnd preview={shown} choosing={choosing} />
          <Consequences preview={shown} />
        </>
      )}
      done={({ created, updated, unchanged, rooms = 0 }) => (
        <>
          <p className="m-0 mb-3">
            {t("importing.done", { created, updated, unchanged })}
            {rooms > 0 ? exchange("roomsMade", { count: rooms }) : null}
          </p>
          <LinkButton tone="primary" href={`/events/${eventId}/schedule`}>
            {t("importing.toSchedule")}
          </LinkButton>
        </>
      )}
    />
  )
}

const LENGTHS = [30, 60, 90, 120, 180]

/** Many offices write only when a meeting starts. Nothing is guessed: the user says how long such meetings last. */
function WithoutEnd({ preview, choosing }: { preview: AnyPreview; choosing: Choosing }) {
  const t = useTranslations("schedule.importing.withoutEnd")
  const chosen = choosing.choices[WITHOUT_END] ?? ""
  const count = preview.rows.filter(({ problems }) =>
    problems.some(({ code, field }) => code === "end_assumed" || (code === "time_missing" && field !== "from")),
  ).length
  if (count === 0) return null
  return (
    <Callout tone="amber" title={t("title", { count })}>
      <SelectField
        label={t("label")}
        value={chosen}
        disabled={choosing.busy}
        onChange={({ target }) => choosing.choose(WITHOUT_END, target.value)}
      >
        <option value="">{t("leave")}</option>
        {LENGTHS.map((minutes) => (
          <option key={minutes} value={minutes}>
            {t("minutes", { minutes })}
          </option>
        ))}
      </SelectField>
    </Callout>
  )
}

function Consequences({ preview }: { preview: AnyPreview }) {
  const t = useTranslations("schedule")
  const locale = useLocale()
  const { headings, notInFile } = preview
  return (
    <>
      {headings.length > 0 ? (
        <Callout title={t("importing.headings", { count: headings.length })}>
          {clauses(
            headings.map(({ code, title }) => `${code} ${title}`),
            locale,
          )}
        </Callout>
      ) : null}
      {notInFile.length > 0 ? (
        <Callout tone="amber" title={t("importing.notInFile", { count: notInFile.length })}>
          {clauses(notInFile.slice(0, 200), locale)}
        </Callout>
      ) : null}
    </>
  )
}
