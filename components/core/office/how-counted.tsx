import { useLocale, useTranslations } from "next-intl"
import type { ReactNode } from "react"
import { countStepText } from "@/lib/core/office/rules/count-words"
import type { CountStep } from "@/lib/core/office/schema/period"

type Props = { readonly steps: readonly CountStep[]; readonly className?: string }

/** 如何计算: opens the steps by which a deadline was counted. It works without scripts. */
export function HowCounted({ steps, className = "" }: Props): ReactNode {
  const t = useTranslations("office")
  const locale = useLocale()
  if (steps.length === 0) return null
  return (
    <details className={`text-sm ${className}`}>
      <summary className="cursor-pointer text-blue">{t("count.how")}</summary>
      <ol className="mt-1 list-decimal pl-5 text-ink-2">
        {steps
          .map((step) => countStepText(t, step, locale))
          .map((text) => (
            <li key={text}>{text}</li>
          ))}
      </ol>
    </details>
  )
}
