import { useTranslations } from "next-intl"
import { TextField } from "@/components/ui/field"
import { offeredKinds } from "@/lib/core/meetings/rules/offered-kinds"
import type { OfficeSettings } from "@/lib/core/office/schema"

type Names = OfficeSettings["kindNames"]

/** The office's own names of meeting kinds. Empty = the usual name. */
export function KindNames({ names, onChange }: { names: Names; onChange: (names: Names) => void }) {
  const t = useTranslations("meetings")
  return (
    <div className="grid gap-3 sm:grid-cols-2">
      {offeredKinds().map((kind) => (
        <TextField
          key={kind}
          label={t(`kinds.${kind}`)}
          value={names[kind] ?? ""}
          maxLength={20}
          onChange={({ target }) => onChange({ ...names, [kind]: target.value })}
        />
      ))}
    </div>
  )
}
