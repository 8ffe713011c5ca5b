"use client"

import { useTranslations } from "next-intl"
import { Picker } from "@/components/core/directory/picker"
import { ImportWizard } from "@/components/core/import-wizard/import-wizard"
import type { Choosing, WizardField } from "@/components/core/import-wizard/types"
import { LinkButton } from "@/components/ui/button"
import { Panel } from "@/components/ui/panel"
import type { LedgerPreview } from "@/lib/deputies/replies/queries/import"
import { RATINGS } from "@/lib/deputies/replies/schema/kinds"
import type { LedgerImported } from "@/lib/deputies/replies/store/import"
import { decodeOutcome } from "@/lib/kernel/encoded"
import { importSuggestionLedgerAction, previewSuggestionLedgerAction } from "../handling/actions"

/** As many unknown units as can be matched in one go. */
const OFFERED = 100

/** For each unit that the office does not know: enter it, or say which known one is meant. */
function UnknownUnits({ preview: { unknownUnits, units }, choosing }: { preview: LedgerPreview; choosing: Choosing }) {
  const t = useTranslations("replies")
  if (unknownUnits.length === 0) return null
  return (
    <Panel padded title={t("import.unknown", { count: unknownUnits.length })} aside={t("import.unknownLead")}>
      <fieldset disabled={choosing.busy} className="m-0 grid min-w-0 gap-3 border-0 p-0 sm:grid-cols-2 lg:grid-cols-3">
        {unknownUnits.slice(0, OFFERED).map(({ key, name }) => (
          <Picker
            key={key}
            label={name}
            empty={t("import.newUnit")}
            from={units}
            value={[choosing.choices[key]]}
            onChange={([unit]) => choosing.choose(key, unit?.id ?? "")}
          />
        ))}
      </fieldset>
    </Panel>
  )
}

/** An office's own ledger of suggestions, from a file or from pasted text. */
export function LedgerImport({ fields }: { fields: readonly WizardField[] }) {
  const t = useTranslations("replies")
  const valueWords = (_: string, value: string): string => {
    const rating = RATINGS.find((known) => known === value)
    return rating ? t(`ratings.${rating}`) : value
  }
  return (
    <ImportWizard<LedgerPreview, LedgerImported>
      fields={fields}
      lead={t("import.lead")}
      preview={(file, choices) => previewSuggestionLedgerAction({ file, choices }).then(decodeOutcome)}
      confirm={(file, choices, digest) => importSuggestionLedgerAction({ file, choices, digest })}
      valueWords={valueWords}
      aside={(preview, choosing) => <UnknownUnits preview={preview} choosing={choosing} />}
      done={({ year, ...counts }) => (
        <>
          <p className="m-0 mb-3">{t("import.done", counts)}</p>
          <LinkButton tone="primary" href={year ? `/suggestions/handling?year=${year}` : "/suggestions"}>
            {t("import.toLedger")}
          </LinkButton>
        </>
      )}
    />
  )
}
