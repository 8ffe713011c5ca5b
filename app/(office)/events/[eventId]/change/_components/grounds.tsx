import { useTranslations } from "next-intl"
import type { ChangeRecord } from "@/lib/workflows/late-change/schema/record"

/** Why somebody is away, and who approved it; nothing for other changes. */
export function Grounds({ record: { reason, approvedBy } }: { record: ChangeRecord }) {
  const t = useTranslations("lateChange")
  const parts = [reason && t("record.reason", { reason }), approvedBy && t("record.approvedBy", { name: approvedBy })]
  const text = parts.filter(Boolean).join(" · ")
  return text === "" ? null : <p className="m-0 text-ink-2">{text}</p>
}
