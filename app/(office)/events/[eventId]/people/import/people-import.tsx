"use client"

import { useLocale, useTranslations } from "next-intl"
import { useAssembly } from "@/components/core/events/assembly"
import { ImportWizard } from "@/components/core/import-wizard/import-wizard"
import { LinkButton } from "@/components/ui/button"
import { Callout } from "@/components/ui/panel"
import type { PeoplePreview } from "@/lib/core/people/queries/import-preview"
import { fieldLabel } from "@/lib/core/people/rules/field-label"
import { IMPORT_FIELDS } from "@/lib/core/people/rules/import/fields"
import { CATEGORIES } from "@/lib/core/people/schema"
import { REGROUPED_SINGLY } from "@/lib/core/people/schema/regrouping"
import type { ImportDone } from "@/lib/core/people/store/import"
import { decodeOutcome } from "@/lib/kernel/encoded"
import { clauses } from "@/lib/kernel/listed"
import type { confirmImportAction, previewImportAction } from "../actions"
import { useValueWords } from "../value-words"

type Props = { eventId: string; preview: typeof previewImportAction; confirm: typeof confirmImportAction }

/** The import of people: the generic wizard with the fields, words and consequences of a list of people. */
export function PeopleImport({ eventId, preview, confirm }: Props) {
  const t = useTranslations("people")
  const assembly = useAssembly()
  const valueWords = useValueWords()
  return (
    <ImportWizard<PeoplePreview, ImportDone>
      fields={IMPORT_FIELDS.map((key) => ({ key, label: fieldLabel(key, assembly, t), required: key === "name" }))}
      kinds={CATEGORIES.map((value) => ({ value, label: t(`category.${value}`) }))}
      lead={t("import.lead", { assembly })}
      preview={(file, choices) => preview({ eventId, file, choices }).then(decodeOutcome)}
      confirm={(file, choices, digest) => confirm({ eventId, file, choices, digest })}
      worthConfirming={(shown) => shown.renumbered > 0}
      valueWords={valueWords}
      aside={(shown) => <Consequences preview={shown} />}
      done={(result) => (
        <>
          <p className="m-0 mb-3">{t("import.done", result)}</p>
          <LinkButton tone="primary" href={`/events/${eventId}/people`}>
            {t("import.toList")}
          </LinkButton>
        </>
      )}
    />
  )
}

function Consequences({ preview }: { preview: PeoplePreview }) {
  const t = useTranslations("people")
  const assembly = useAssembly()
  const locale = useLocale()
  const { newGroups, missing, renumbered, regrouped } = preview
  return (
    <>
      {newGroups.length > 0 ? (
        <Callout title={t("import.newGroups", { assembly, count: newGroups.length })}>
          {newGroups
            .map((group) => t(group.shortName === group.name ? "import.newGroupPlain" : "import.newGroup", group))
            .join("　")}
        </Callout>
      ) : null}
      {missing.length > 0 ? (
        <Callout tone="amber" title={t("import.missing", { count: missing.length })}>
          {t("import.missingLead")}
          <details>
            <summary>
              {clauses(
                missing.slice(0, 3).map(({ label }) => label),
                locale,
              )}
            </summary>
            {clauses(
              missing.slice(3, 500).map(({ label }) => label),
              locale,
            )}
          </details>
        </Callout>
      ) : null}
      {regrouped.count > 0 ? (
        <Callout tone="amber" title={t("import.regrouped.title", regrouped)}>
          {t(regrouped.count <= REGROUPED_SINGLY ? "import.regrouped.follows" : "import.regrouped.many")}
        </Callout>
      ) : null}
      {renumbered > 0 ? <Callout>{t("import.renumbered", { count: renumbered })}</Callout> : null}
    </>
  )
}
