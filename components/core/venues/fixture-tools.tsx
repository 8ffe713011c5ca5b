"use client"

import { useTranslations } from "next-intl"
import type { KeyboardEvent } from "react"
import { Button } from "@/components/ui/button"
import { SelectField, TextField } from "@/components/ui/field"
import { isPlacedDoor } from "@/lib/core/venues/rules/doors"
import { changeFixture, moveFixture } from "@/lib/core/venues/rules/edit/fixtures"
import type { HallDescription, HallGeometry } from "@/lib/core/venues/schema"
import { FIXTURES } from "@/lib/core/venues/schema/hall-parts"
import { isCongressOffice } from "@/lib/kernel/office-profile"

export type Tool = "choose" | "seat" | "door" | (typeof FIXTURES)[number]
const TOOLS: readonly Tool[] = ["choose", "seat", "door", ...FIXTURES]

/** Selects what a click on the floor adds. */
export function PlacingTools({ tool, onChange }: { tool: Tool; onChange: (tool: Tool) => void }) {
  const t = useTranslations("venues")
  return (
    <SelectField
      label={t("edit.tool")}
      hideLabel
      value={tool}
      className="w-44"
      onChange={(event) => onChange(TOOLS.find((candidate) => candidate === event.target.value) ?? "choose")}
    >
      {TOOLS.filter((choice) => choice !== "ballotBox" || isCongressOffice()).map((choice) => (
        <option key={choice} value={choice}>
          {choice === "choose" || choice === "seat" || choice === "door"
            ? t(`edit.tools.${choice}`)
            : t("edit.put", { kind: t(`fixtures.${choice}`) })}
        </option>
      ))}
    </SelectField>
  )
}

const STEPS: Record<string, { x: number; y: number }> = {
  ArrowLeft: { x: -1, y: 0 },
  ArrowRight: { x: 1, y: 0 },
  ArrowUp: { x: 0, y: -1 },
  ArrowDown: { x: 0, y: 1 },
}

/** All fixtures of the hall as a list: rename, move with arrow keys, delete. */
export function FixtureTools({
  description,
  geometry,
  chosen,
  onChoose,
  onChange,
}: {
  description: HallDescription
  geometry: HallGeometry
  chosen: number
  onChoose: (index: number) => void
  onChange: (next: HallDescription, words: string) => void
}) {
  const t = useTranslations("venues")
  const onKeyDown = (index: number) => (event: KeyboardEvent) => {
    const step = STEPS[event.key]
    if (step) {
      event.preventDefault()
      const size = event.shiftKey ? 0.1 : 0.5
      onChange(moveFixture(description, index, { x: step.x * size, y: step.y * size }), t("edit.moved"))
    } else if (event.key === "Delete") {
      event.preventDefault()
      onChange(changeFixture(description, index, null), t("edit.fixtureGone"))
    }
  }
  const doors = description.sections.flatMap((section, area) =>
    (section.doors ?? []).flatMap((door, place) => (isPlacedDoor(door) ? [{ door, area, place }] : [])),
  )
  const changeDoor = (area: number, place: number, name: string | null) => ({
    ...description,
    sections: description.sections.map((section, index) =>
      index === area
        ? {
            ...section,
            doors: (section.doors ?? []).flatMap((door, at) =>
              at !== place || !isPlacedDoor(door) ? [door] : name === null ? [] : [{ ...door, name }],
            ),
          }
        : section,
    ),
  })
  if (geometry.fixtures.length === 0 && doors.length === 0) return null
  return (
    <ul className="m-0 flex list-none flex-wrap gap-3 border-line-2 border-t px-4 py-2" aria-label={t("edit.fixtures")}>
      {geometry.fixtures.map((fixture, index) => {
        const kind = t(`fixtures.${fixture.kind}`)
        const name = fixture.name || kind
        return (
          // biome-ignore lint/suspicious/noArrayIndexKey: fixtures have no identity of their own
          <li key={index} className="flex items-end gap-1">
            <TextField
              label={kind}
              value={fixture.name}
              maxLength={20}
              placeholder={kind}
              className="w-28"
              onFocus={() => onChoose(index)}
              onChange={(event) =>
                onChange(
                  changeFixture(description, index, (old) => ({ ...old, name: event.target.value })),
                  "",
                )
              }
            />
            <Button
              size="sm"
              className="mb-1"
              aria-pressed={chosen === index}
              aria-label={t("edit.moveByKeys", { name })}
              onFocus={() => onChoose(index)}
              onClick={() => onChoose(index)}
              onKeyDown={onKeyDown(index)}
            >
              ✥
            </Button>
            <Button
              size="sm"
              className="mb-1"
              aria-label={t("edit.take", { name })}
              onClick={() => onChange(changeFixture(description, index, null), t("edit.fixtureGone"))}
            >
              ×
            </Button>
          </li>
        )
      })}
      {doors.map(({ door, area, place }) => (
        <li key={`${area}/${place}`} className="flex items-end gap-1">
          <TextField
            label={t("edit.doorName")}
            value={door.name}
            maxLength={20}
            className="w-28"
            onChange={(event) => onChange(changeDoor(area, place, event.target.value || t("edit.door")), "")}
          />
          <Button
            size="sm"
            className="mb-1"
            aria-label={t("edit.take", { name: door.name })}
            onClick={() => onChange(changeDoor(area, place, null), t("edit.fixtureGone"))}
          >
            ×
          </Button>
        </li>
      ))}
    </ul>
  )
}
