"use client"

import { useTranslations } from "next-intl"
import { Button } from "@/components/ui/button"
import { MAX_ROW } from "@/lib/core/venues/rules/check/limits"
import { layoutKind } from "@/lib/core/venues/rules/edit/layouts"
import type { HallPart, MakeKey } from "@/lib/core/venues/rules/edit/parts"
import { groupsOf, keepRows, withAisle, withGroup, withoutAisle } from "@/lib/core/venues/rules/edit/rows"
import { readWhole } from "@/lib/core/venues/rules/edit/typed"
import { freeLabel } from "@/lib/core/venues/rules/row-groups"
import { TypedField } from "./typed-field"

const readLabel = (text: string): string | null => (text.trim() === "" || text.trim().length > 12 ? null : text.trim())

/** The rows as groups: "from row 5, 8 rows of 8, 14 and 8 seats", one line per group of equal rows. Also for sides and tables. */
export function RowGroupFields<P extends HallPart>({
  part,
  isStage,
  makeKey,
  onChange,
}: {
  part: P
  isStage?: boolean
  makeKey: MakeKey
  onChange: (part: P) => void
}) {
  const t = useTranslations("venues")
  const kind = "layout" in part ? layoutKind(part.layout) : "rows"
  const around = kind === "round" || kind === "u" || kind === "square" || kind === "long" ? kind : null
  const what = around === null ? "rows" : around === "round" ? "tables" : "sides"
  const groups = groupsOf(part)
  const add = () => {
    const last = part.rows.at(-1)
    const fresh = {
      label: freeLabel(part.rows.map(({ label }) => label)),
      blocks: [...(last?.blocks ?? [10])],
      key: makeKey(),
    }
    onChange(keepRows(part, [...part.rows, fresh]))
  }
  const legend = isStage ? t("hall.stageRows") : around ? t(`hall.legend.${around}`) : t("hall.rows")
  return (
    <fieldset className="m-0 flex flex-col gap-2 border-0 p-0">
      <legend className="mb-1 p-0 text-[14px] text-ink-2">{legend}</legend>
      {groups.map((group, index) => {
        const set = (change: Partial<typeof group>) =>
          onChange(withGroup(part, index, { ...group, ...change }, makeKey))
        return (
          // biome-ignore lint/suspicious/noArrayIndexKey: a group is its place; it has no identity of its own
          <div key={index} className="flex items-start gap-2">
            <TypedField
              label={t(`hall.first.${what}`)}
              hideLabel={index > 0}
              value={group.first}
              maxLength={12}
              read={readLabel}
              onCommit={(first) => set({ first })}
              error={t("hall.errors.first")}
              className={what === "tables" ? "w-36" : "w-20"}
            />
            <TypedField
              label={t(`hall.count.${what}`)}
              hideLabel={index > 0}
              value={String(group.count)}
              maxLength={3}
              numeric
              read={(text) => readWhole(text, 1, 300)}
              onCommit={(count) => set({ count })}
              error={t("hall.errors.count")}
              className="w-20"
            />
            <BlockFields
              label={what === "rows" ? t("hall.blocks") : t("hall.chairs")}
              hideLabel={index > 0}
              blocks={group.blocks}
              hasAisles={what === "rows"}
              onChange={(blocks) => set({ blocks })}
            />
            <Button
              size="sm"
              style={{ marginTop: index > 0 ? 4 : 30 }}
              aria-label={t("hall.removeRows", { row: group.first })}
              disabled={groups.length === 1}
              onClick={() => onChange(withGroup(part, index, null, makeKey))}
            >
              ×
            </Button>
          </div>
        )
      })}
      <div>
        <Button size="sm" disabled={part.rows.length >= (isStage ? 20 : 300)} onClick={add}>
          {t(`hall.add.${what}`)}
        </Button>
      </div>
    </fieldset>
  )
}

const MOST_BLOCKS = 20

/** The number of seats in each block of a row, with an aisle between two fields. */
function BlockFields({
  label,
  hideLabel,
  blocks,
  hasAisles,
  onChange,
}: {
  label: string
  hideLabel: boolean
  blocks: readonly number[]
  hasAisles: boolean
  onChange: (blocks: number[]) => void
}) {
  const t = useTranslations("venues")
  return (
    <fieldset className="m-0 min-w-0 flex-1 border-0 p-0">
      <legend className={hideLabel ? "sr-only" : "mb-1 p-0 text-[14px] text-ink-2"}>{label}</legend>
      <div className="flex flex-wrap items-center gap-1">
        {blocks.map((seats, block) => (
          <TypedField
            // biome-ignore lint/suspicious/noArrayIndexKey: a block is its place
            key={block}
            label={blocks.length > 1 ? t("hall.block", { number: block + 1 }) : label}
            hideLabel
            value={String(seats)}
            maxLength={3}
            numeric
            read={(text) => readWhole(text, 0, MAX_ROW)}
            onCommit={(count) => onChange(blocks.map((other, at) => (at === block ? count : other)))}
            error={t("hall.errors.range", { least: 0, most: MAX_ROW })}
            className="w-14"
          />
        ))}
        {hasAisles ? (
          <Button size="sm" disabled={blocks.length >= MOST_BLOCKS} onClick={() => onChange(withAisle(blocks))}>
            {t("hall.addAisle")}
          </Button>
        ) : null}
        {blocks.length > 1 ? (
          <Button size="sm" onClick={() => onChange(withoutAisle(blocks))}>
            {t("hall.removeAisle")}
          </Button>
        ) : null}
      </div>
    </fieldset>
  )
}
