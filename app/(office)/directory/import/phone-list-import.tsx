"use client"

import { useTranslations } from "next-intl"
import { useValueWords } from "@/app/(office)/events/[eventId]/people/value-words"
import { ImportWizard } from "@/components/core/import-wizard/import-wizard"
import { LinkButton } from "@/components/ui/button"
import { PHONE_LIST_FIELDS } from "@/lib/core/directory/rules/phone-list"
import type { MembersImported } from "@/lib/core/directory/store/import-members"
import { IMPORT_FIELDS, OFFICE_PHONE_KEYS } from "@/lib/core/people/rules/import/fields"
import { decodeOutcome } from "@/lib/kernel/encoded"
import type { ImportPreview } from "@/lib/kernel/sheets/import"
import { importPhoneListAction, previewPhoneListAction } from "./actions"

/** The office's phone list from a file or from pasted text. */
export function PhoneListImport() {
  const t = useTranslations("directory")
  const people = useTranslations("people")
  const fields = IMPORT_FIELDS.filter((key) => PHONE_LIST_FIELDS.includes(key)).map((key) => ({
    key,
    label: people(`fields.${key}`),
    required: key === "name",
  }))
  const officePhones = OFFICE_PHONE_KEYS.map((key) => ({ key, label: t(`import.${key}`), required: false }))
  return (
    <ImportWizard<ImportPreview, MembersImported>
      fields={[...fields, ...officePhones]}
      lead={t("import.lead")}
      preview={(file, choices) => previewPhoneListAction({ file, choices }).then(decodeOutcome)}
      confirm={(file, choices, digest) => importPhoneListAction({ file, choices, digest })}
      valueWords={useValueWords()}
      done={(result) => (
        <>
          <p className="m-0 mb-3">{people("import.done", { ...result, handKept: 0 })}</p>
          <LinkButton tone="primary" href="/directory">
            {people("import.toList")}
          </LinkButton>
        </>
      )}
    />
  )
}
