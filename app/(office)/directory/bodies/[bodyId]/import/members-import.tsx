"use client"

import { useTranslations } from "next-intl"
import { useState } from "react"
import { useValueWords } from "@/app/(office)/events/[eventId]/people/value-words"
import { ImportWizard } from "@/components/core/import-wizard/import-wizard"
import { LinkButton } from "@/components/ui/button"
import { Callout } from "@/components/ui/panel"
import { useList } from "@/components/ui/use-list"
import { DayField } from "@/components/ui/when-field"
import type { MembersPreview } from "@/lib/core/directory/queries/import-members"
import type { MembersImported } from "@/lib/core/directory/store/import-members"
import { IMPORT_FIELDS, OFFICE_PHONE_KEYS } from "@/lib/core/people/rules/import/fields"
import { CATEGORIES } from "@/lib/core/people/schema"
import { decodeOutcome } from "@/lib/kernel/encoded"
import { importMembersAction, previewMembersAction } from "../../../actions"

/** Columns of an event's list that a body does not keep. */
const OF_EVENTS: readonly string[] = ["presidiumDuty", "executiveGroup", "diet", "remark"]
/** As many missing members as are named. */
const NAMED = 100

/** Members from a file or from pasted text: the wizard of an event's list, with the day from which new ones are members. */
export function MembersImport({ bodyId, proposedDay }: { bodyId: string; proposedDay: string }) {
  const t = useTranslations("directory")
  const people = useTranslations("people")
  const list = useList()
  const [fromDay, setFromDay] = useState(proposedDay)
  const fields = IMPORT_FIELDS.filter((key) => !OF_EVENTS.includes(key)).map((key) => ({
    key,
    label: key === "duty" ? t("member.role") : key === "rank" ? t("member.rank") : people(`fields.${key}`),
    required: key === "name",
  }))
  const officePhones = OFFICE_PHONE_KEYS.map((key) => ({ key, label: t(`import.${key}`), required: false }))
  return (
    <ImportWizard<MembersPreview, MembersImported>
      fields={[...fields, ...officePhones]}
      kinds={CATEGORIES.map((value) => ({ value, label: people(`category.${value}`) }))}
      lead={t("import.lead")}
      preview={(file, choices) => previewMembersAction({ bodyId, file, choices }).then(decodeOutcome)}
      confirm={(file, choices, digest) => importMembersAction({ bodyId, fromDay, file, choices, digest })}
      valueWords={useValueWords()}
      aside={({ missing }) => (
        <>
          <DayField
            className="max-w-xs"
            label={t("import.from")}
            hint={t("member.fromHint")}
            value={fromDay}
            onChange={(value) => setFromDay(value)}
          />
          {missing.length > 0 ? (
            <Callout tone="amber" title={t("import.missing", { count: missing.length })}>
              {list(missing.slice(0, NAMED))}
            </Callout>
          ) : null}
        </>
      )}
      done={(result) => (
        <>
          <p className="m-0 mb-3">{people("import.done", { ...result, handKept: 0 })}</p>
          <LinkButton tone="primary" href={`/directory/bodies/${bodyId}`}>
            {people("import.toList")}
          </LinkButton>
        </>
      )}
    />
  )
}
