import { useTranslations } from "next-intl"
import type { ReactNode } from "react"
import { OPEN_FINDINGS } from "@/lib/core/findings/rules/groups"

/** A list of findings with the first few open and the rest collapsed. `items` are list items, the gravest first. */
export function FirstFindings({ items }: { items: readonly ReactNode[] }): ReactNode {
  const t = useTranslations("findings")
  const rest = items.slice(OPEN_FINDINGS)
  return (
    <>
      <ul className="m-0 list-none p-0">{items.slice(0, OPEN_FINDINGS)}</ul>
      {rest.length > 0 ? (
        <details className="border-line-2 border-t">
          <summary className="px-4 py-2.5 text-blue">{t("showRest", { count: rest.length })}</summary>
          <ul className="m-0 list-none p-0">{rest}</ul>
        </details>
      ) : null}
    </>
  )
}
