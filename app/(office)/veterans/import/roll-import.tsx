"use client"

import { useTranslations } from "next-intl"
import { useValueWords } from "@/app/(office)/events/[eventId]/people/value-words"
import { ImportWizard } from "@/components/core/import-wizard/import-wizard"
import type { WizardField } from "@/components/core/import-wizard/types"
import { LinkButton } from "@/components/ui/button"
import { Callout } from "@/components/ui/panel"
import { useList } from "@/components/ui/use-list"
import type { MembersImported } from "@/lib/core/directory/store/import-members"
import { decodeOutcome } from "@/lib/kernel/encoded"
import type { RollPreview } from "@/lib/veterans/queries/import"
import { STANDINGS } from "@/lib/veterans/schema/veteran"
import { importRollAction, previewRollAction } from "../actions"

/** As many of those who are not in the file as are named. */
const NAMED = 100

/** Veterans from a file or from pasted text. */
export function RollImport({ fields }: { fields: readonly WizardField[] }) {
  const t = useTranslations("veterans")
  const people = useTranslations("people")
  const list = useList()
  const valueWords = useValueWords()
  const kinds = STANDINGS.map((value) => ({ value, label: t(`standings.${value}`) }))
  return (
    <ImportWizard<RollPreview, MembersImported>
      fields={fields}
      kinds={kinds}
      lead={t("import.lead")}
      preview={(file, choices) => previewRollAction({ file, choices }).then(decodeOutcome)}
      confirm={(file, choices, digest) => importRollAction({ file, choices, digest })}
      valueWords={(field, value) =>
        field === "standing" ? (kinds.find((kind) => kind.value === value)?.label ?? value) : valueWords(field, value)
      }
      aside={({ missing }) =>
        missing.length > 0 ? (
          <Callout tone="amber" title={t("import.missing", { count: missing.length })}>
            {list(missing.slice(0, NAMED))}
          </Callout>
        ) : null
      }
      done={(result) => (
        <>
          <p className="m-0 mb-3">{people("import.done", { ...result, handKept: 0 })}</p>
          <LinkButton tone="primary" href="/veterans">
            {t("import.toRoll")}
          </LinkButton>
        </>
      )}
    />
  )
}
