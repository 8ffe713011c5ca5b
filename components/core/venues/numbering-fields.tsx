"use client"

import { useTranslations } from "next-intl"
import { SelectField } from "@/components/ui/field"
import { defaultHallNames } from "@/lib/core/venues/rules/default-names"
import { readLabels, readWhole } from "@/lib/core/venues/rules/edit/typed"
import { rowLabels } from "@/lib/core/venues/rules/numbering"
import type { HallNumbering } from "@/lib/core/venues/schema"
import { NUMBERING_SCHEMES } from "@/lib/core/venues/schema/hall-parts"
import { enumerated } from "@/lib/kernel/listed"
import { TypedField } from "./typed-field"

const RUNS = ["row", "section", "block"] as const

function namesFor(count: number): string[] {
  const { blocks, numberedBlock } = defaultHallNames()
  if (count === 2) return [blocks.left, blocks.right]
  if (count === 3) return [blocks.left, blocks.centre, blocks.right]
  return Array.from({ length: count }, (_, index) => numberedBlock(index + 1))
}

/**
 * The numbering of seats, with examples for rows of seven and eight. `blocks`: the largest number of blocks in a row.
 */
export function NumberingFields({
  numbering,
  rows,
  blocks,
  onChange,
}: {
  numbering: HallNumbering
  /** The printed labels of the rows. */
  rows: readonly string[]
  blocks: number
  onChange: (numbering: HallNumbering) => void
}) {
  const t = useTranslations("venues")
  const { scheme, oddSide, start, blockNames, continuous } = numbering
  const run = blockNames ? "block" : continuous && scheme !== "center-out" ? "section" : "row"
  const example = (count: number) => rowLabels({ scheme, oddSide, start }, "", count).join(" ")
  const choose = (next: (typeof RUNS)[number]) => {
    const { blockNames: _names, continuous: _on, ...rest } = numbering
    if (next === "block") onChange({ ...rest, blockNames: namesFor(blocks) })
    else onChange(next === "section" ? { ...rest, continuous: true } : rest)
  }
  return (
    <div className="grid gap-3 sm:grid-cols-2">
      <SelectField
        label={t("hall.numbering")}
        value={scheme}
        onChange={(event) => {
          const chosen = NUMBERING_SCHEMES.find((candidate) => candidate === event.target.value)
          if (chosen) onChange({ ...numbering, scheme: chosen })
        }}
      >
        {NUMBERING_SCHEMES.map((choice) => (
          <option key={choice} value={choice}>
            {t(`hall.schemes.${choice}`)}
          </option>
        ))}
      </SelectField>
      {scheme === "center-out" ? (
        <SelectField
          label={t("hall.oddSide")}
          value={oddSide ?? "left"}
          onChange={(event) => onChange({ ...numbering, oddSide: event.target.value === "right" ? "right" : "left" })}
        >
          <option value="left">{t("hall.sides.left")}</option>
          <option value="right">{t("hall.sides.right")}</option>
        </SelectField>
      ) : null}
      {scheme === "explicit" ? (
        <SeatNumberFields
          labels={numbering.labels ?? {}}
          rows={rows}
          onChange={(labels) => onChange({ ...numbering, labels })}
        />
      ) : (
        <>
          <SelectField
            label={t("hall.run")}
            value={run}
            onChange={(event) => choose(RUNS.find((candidate) => candidate === event.target.value) ?? "row")}
          >
            {RUNS.filter((choice) => choice !== "section" || scheme !== "center-out").map((choice) => (
              <option key={choice} value={choice}>
                {t(`hall.runs.${choice}`)}
              </option>
            ))}
          </SelectField>
          <TypedField
            label={t("hall.start")}
            value={String(start ?? 1)}
            numeric
            maxLength={6}
            read={(text) => readWhole(text, 0, 100_000)}
            onCommit={(first) => onChange({ ...numbering, start: first })}
            error={t("hall.errors.start")}
          />
          {blockNames ? (
            <TypedField
              label={t("hall.blockNames")}
              value={enumerated(blockNames)}
              maxLength={80}
              read={(text) =>
                text.split(/[、,，]/).some((name) => name.trim().length > 6) ? null : text.split(/[、,，]/)
              }
              onCommit={(names) => onChange({ ...numbering, blockNames: names.map((name) => name.trim()) })}
              error={t("hall.errors.blockNames")}
              className="sm:col-span-2"
            />
          ) : null}
          <p className="m-0 text-[14px] text-ink-2 sm:col-span-2">
            {t("hall.example", { seven: example(7), eight: example(8) })}
          </p>
        </>
      )}
    </div>
  )
}

type Labels = NonNullable<HallNumbering["labels"]>

/** A field for each row. The numbers of a row that is gone stay in view until they are emptied. */
function SeatNumberFields({
  labels,
  rows,
  onChange,
}: {
  labels: Labels
  rows: readonly string[]
  onChange: (labels: Labels) => void
}) {
  const t = useTranslations("venues")
  const known = new Map(Object.entries(labels))
  const set = (row: string, numbers: string[]): void =>
    onChange(Object.fromEntries([...new Map(known).set(row, numbers)].filter(([, own]) => own.length > 0)))
  return [...new Set([...rows, ...known.keys()])].map((row) => (
    <TypedField
      key={row}
      label={t("hall.labels", { row })}
      value={known.get(row)?.join(" ") ?? ""}
      read={readLabels}
      onCommit={(numbers) => set(row, numbers)}
      error={t("hall.errors.labels")}
      className="sm:col-span-2"
    />
  ))
}
