import { useTranslations } from "next-intl"
import { Badge } from "@/components/ui/badge"
import { blocksGate, type Severity } from "@/lib/kernel/severity"

/** The severity of a finding as text and colour. */
export function SeverityBadge({ severity }: { severity: Severity }) {
  const t = useTranslations("findings")
  return (
    <Badge tone={blocksGate({ severity }) ? "seal" : "amber"} mark>
      {t(`severity.${severity}`)}
    </Badge>
  )
}
