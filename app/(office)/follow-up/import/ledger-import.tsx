"use client"

import { useTranslations } from "next-intl"
import { ImportWizard } from "@/components/core/import-wizard/import-wizard"
import type { WizardField } from "@/components/core/import-wizard/types"
import { LinkButton } from "@/components/ui/button"
import type { LedgerImported } from "@/lib/follow-up/follow-up/store/import"
import { decodeOutcome } from "@/lib/kernel/encoded"
import type { ImportPreview } from "@/lib/kernel/sheets/import"
import { importItemsAction, previewItemsAction } from "../actions"

/** An office's ledger from a file or from pasted text. */
export function LedgerImport({ fields }: { fields: readonly WizardField[] }) {
  const t = useTranslations("followUp")
  return (
    <ImportWizard<ImportPreview, LedgerImported>
      fields={fields}
      lead={t("import.lead")}
      preview={(file, choices) => previewItemsAction({ file, choices }).then(decodeOutcome)}
      confirm={(file, choices, digest) => importItemsAction({ file, choices, digest })}
      done={(result) => (
        <>
          <p className="m-0 mb-3">{t("import.done", result)}</p>
          <LinkButton tone="primary" href="/follow-up?view=open">
            {t("import.toLedger")}
          </LinkButton>
        </>
      )}
    />
  )
}
