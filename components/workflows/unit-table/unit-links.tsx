"use client"

import { useTranslations } from "next-intl"
import type { ReactNode } from "react"
import { CopyButton } from "@/components/ui/copy-button"
import { Panel } from "@/components/ui/panel"
import { useAction } from "@/components/ui/use-action"
import { groupedBy } from "@/lib/kernel/grouped"
import type { UnitTable } from "@/lib/workflows/unit-table/queries/table"
import type { TableActions } from "./types"

type Props = { table: UnitTable; origin: string; action: TableActions["link"] }

/** For each unit that owes a name, a button that copies the link at which it gives its names. */
export function UnitLinks({ table: { eventId, rows }, origin, action }: Props): ReactNode {
  const t = useTranslations("unitTable.links")
  const { run } = useAction(action)
  const unnamed = rows.filter(({ isUnitPlace, name }) => isUnitPlace && name === "")
  if (unnamed.length === 0) return null
  const linkOf = async (participationId: string): Promise<string | null> => {
    const outcome = await run({ eventId, participationId })
    return outcome?.ok ? origin + outcome.value.path : null
  }
  return (
    <Panel padded title={t("title")}>
      <p className="m-0 mb-2 text-ink-2 text-sm">{t("lead")}</p>
      <ul className="m-0 grid max-h-72 list-none gap-2 overflow-y-auto p-0">
        {[...groupedBy(unnamed, ({ unit }) => unit)].map(([unit, [place]]) => (
          <li key={unit} className="flex items-center justify-between gap-2">
            <span className="min-w-0 break-words">{unit}</span>
            {place ? <CopyButton size="sm" label={t("copy")} about={unit} text={() => linkOf(place.id)} /> : null}
          </li>
        ))}
      </ul>
    </Panel>
  )
}
