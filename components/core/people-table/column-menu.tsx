"use client"

import { useRouter } from "next/navigation"
import { useTranslations } from "next-intl"
import { type ReactElement, useOptimistic, useTransition } from "react"
import { useAssembly } from "@/components/core/events/assembly"
import { CheckField } from "@/components/ui/field"
import { More } from "@/components/ui/more"
import { fieldLabel } from "@/lib/core/people/rules/field-label"
import type { TableColumn } from "./features"

type Props = { offered: readonly TableColumn[]; shown: readonly string[]; hrefOf: (columns: string) => string }

/** Shows and hides columns. The choice stands in the URL, so the export follows it. */
export function ColumnMenu({ offered, shown: loaded, hrefOf }: Props): ReactElement {
  const t = useTranslations("people")
  const assembly = useAssembly()
  const router = useRouter()
  const [, start] = useTransition()
  const [shown, foresee] = useOptimistic(loaded)
  const choose = (ids: readonly string[]): void =>
    start(() => {
      foresee(ids)
      router.replace(hrefOf(ids.join()), { scroll: false })
    })
  return (
    <More label={t("table.columns")}>
      {/* The ticks are no part of the filter's form around them. */}
      <div className="grid max-h-96 gap-1 overflow-y-auto px-3 py-2" onChange={(event) => event.stopPropagation()}>
        {offered
          .filter((column) => column !== "name")
          .map((column) => {
            const { id, label } =
              typeof column === "string" ? { id: column, label: fieldLabel(column, assembly, t) } : column
            return (
              <CheckField
                key={id}
                label={label}
                checked={shown.includes(id)}
                onChange={({ target }) =>
                  choose(target.checked ? [...shown, id] : shown.filter((other) => other !== id))
                }
              />
            )
          })}
      </div>
    </More>
  )
}
