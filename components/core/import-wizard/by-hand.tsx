import { useTranslations } from "next-intl"
import { Button } from "@/components/ui/button"
import { CheckField } from "@/components/ui/field"
import { Callout } from "@/components/ui/panel"
import type { HandChange, PreviewRow } from "@/lib/kernel/sheets/import"

/** How many fields entered by hand since the last import differ from the file, and one choice for all of them. */
export function ByHand({
  rows,
  busy,
  onTakeAll,
}: {
  rows: readonly PreviewRow[]
  busy: boolean
  onTakeAll: (taken: boolean) => void
}) {
  const t = useTranslations("import.byHand")
  const all = rows.flatMap(({ byHand = [] }) => byHand)
  if (all.length === 0) return null
  const taken = all.filter((edit) => edit.taken).length
  const kept = all.length - taken
  return (
    <div className="p-4 pb-1">
      <Callout
        tone="amber"
        title={t("title", { kept, taken })}
        action={
          <Button size="sm" disabled={busy} onClick={() => onTakeAll(kept > 0)}>
            {t(kept > 0 ? "takeAll" : "keepAll")}
          </Button>
        }
      >
        {t("lead")}
      </Callout>
    </div>
  )
}

/** The fields of one row that were entered by hand: what stands here, what the file says, and which of them counts. */
export function HandLines({
  changes,
  busy,
  labelOf,
  valueWords,
  onTake,
}: {
  changes: readonly HandChange[]
  busy: boolean
  labelOf: (field: string) => string
  valueWords: (field: string, value: string) => string
  onTake: (field: string, taken: boolean) => void
}) {
  const t = useTranslations("import.byHand")
  const shared = useTranslations("import")
  const worded = (field: string, value: string): string => valueWords(field, value) || shared("blank")
  return changes.map(({ field, from, to, taken }) => (
    <div key={field} className="flex flex-wrap items-center gap-x-4 text-[14px]">
      <span className="text-amber">
        {t("stands", { field: labelOf(field), from: worded(field, from), to: worded(field, to) })}
      </span>
      <CheckField
        label={t("take")}
        aria-label={t("takeOf", { field: labelOf(field) })}
        checked={taken}
        disabled={busy}
        onChange={(event) => onTake(field, event.target.checked)}
      />
    </div>
  ))
}
