"use client"

import { useTranslations } from "next-intl"
import { ImportWizard } from "@/components/core/import-wizard/import-wizard"
import { LinkButton } from "@/components/ui/button"
import { decodeOutcome } from "@/lib/kernel/encoded"
import { messageOfData } from "@/lib/kernel/sentence"
import type { ImportPreview } from "@/lib/kernel/sheets/import"
import { GUEST_FIELDS, ROOM_FIELDS } from "@/lib/logistics/lodging/rules/import/fields"
import type { Hotel } from "@/lib/logistics/lodging/schema"
import type { LodgingImport } from "@/lib/logistics/lodging/schema/inputs"
import type { LodgingImported } from "@/lib/logistics/lodging/store/import"
import { importLodgingFileAction, previewLodgingFileAction } from "../actions"

type Props = { eventId: string; what: LodgingImport; hotels: readonly Hotel[] }

/** The generic wizard. A sheet can be given a hotel, for rows that name none. */
export function LodgingFileImport({ eventId, what, hotels }: Props) {
  const t = useTranslations("lodging")
  const kinds = [
    { value: "", label: t("import.asWritten") },
    ...hotels.map(({ id, name }) => ({ value: id, label: name })),
  ]
  return (
    <ImportWizard<ImportPreview, LodgingImported>
      fields={(what === "rooms" ? ROOM_FIELDS : GUEST_FIELDS).map(({ key, required }) => ({
        key,
        required,
        label: messageOfData(t, `fields.${key}`),
      }))}
      kinds={hotels.length > 0 ? kinds : undefined}
      lead={t(`import.lead.${what}`)}
      preview={(file, choices) => previewLodgingFileAction({ eventId, what, file, choices }).then(decodeOutcome)}
      confirm={(file, choices, digest) => importLodgingFileAction({ eventId, what, file, choices, digest })}
      done={(result) => (
        <>
          <p className="m-0 mb-3">{t("import.done", result)}</p>
          <LinkButton tone="primary" href={`/events/${eventId}/lodging`}>
            {t("import.toPlan")}
          </LinkButton>
        </>
      )}
    />
  )
}
