"use client"

import { useTranslations } from "next-intl"
import { useAssembly } from "@/components/core/events/assembly"
import { Link } from "@/components/ui/link"
import { categoryLabel } from "@/lib/core/people/rules/categories"
import { isMasked } from "@/lib/core/people/rules/masked-phone"
import { unitAndPost } from "@/lib/core/people/rules/unit-and-post"
import type { RosterRow } from "@/lib/core/people/schema"
import type { AddedColumn } from "@/lib/core/people/schema/columns"
import { AddedText } from "./added-cell"
import { NeedsText, ReplacedMark } from "./cell-text"
import type { PeopleModel } from "./features"
import { MaskedPhone } from "./masked-phone"
import { headBefore } from "./people-grid"
import type { useChosen } from "./use-chosen"

type Props = {
  table: PeopleModel
  mayEdit: boolean
  chosen: ReturnType<typeof useChosen>
  hrefOf: (row: RosterRow) => string
  headOf: ((row: RosterRow) => string) | null
  added: readonly AddedColumn[]
  onReveal: (row: RosterRow) => void
}

/** The list on phones, with two lines per person. */
export function PeopleCards({ table, mayEdit, chosen, hrefOf, headOf, added, onReveal }: Props) {
  const t = useTranslations("people")
  const assembly = useAssembly()
  const rows = table.getRowModel().rows.map(({ original }) => original)
  return (
    <ul className="m-0 list-none p-0" aria-label={t("table.label")}>
      {rows.map((row, index) => {
        const head = headBefore(rows, index, headOf)
        return (
          <li key={row.id} className="border-line-2 border-b">
            {head === null ? null : <p className="m-0 bg-paper-2 px-4 py-1 font-semibold text-[14px]">{head}</p>}
            <div className="flex items-start gap-3 px-4 py-2">
              {mayEdit ? (
                <input
                  type="checkbox"
                  aria-label={t("table.select", { name: row.displayName })}
                  checked={chosen.chosen.has(row.id)}
                  onChange={() => chosen.toggle(row)}
                  className="mt-1 h-5 w-5 accent-seal"
                />
              ) : null}
              <div className="min-w-0 flex-1">
                <p className="m-0 flex flex-wrap items-baseline gap-x-2">
                  <Link href={hrefOf(row)} className="font-medium text-ink">
                    {row.displayName}
                  </Link>
                  <ReplacedMark row={row} t={t} />
                  <span className="text-[14px] text-ink-2">
                    {[categoryLabel(row.category, assembly, t), row.groupShortName, row.duty, row.presidiumDuty]
                      .filter(Boolean)
                      .join(" · ")}
                  </span>
                </p>
                <p className="m-0 flex flex-wrap gap-x-2 text-[14px] text-ink-2">
                  <span className="min-w-0">{unitAndPost(row)}</span>
                  {isMasked(row.phone) ? (
                    <MaskedPhone row={row} onReveal={onReveal} />
                  ) : row.phone ? (
                    <a href={`tel:${row.phone}`} className="inline-flex min-h-7 items-center text-blue">
                      {row.phone}
                    </a>
                  ) : null}
                  <span className="text-amber">
                    <NeedsText row={row} t={t} />
                  </span>
                </p>
                {added.map(({ id, label }) =>
                  row.cells?.[id] ? (
                    <p key={id} className="m-0 text-[14px]">
                      <span className="text-ink-2">{label}</span> <AddedText cell={row.cells[id]} />
                    </p>
                  ) : null,
                )}
              </div>
            </div>
          </li>
        )
      })}
    </ul>
  )
}
