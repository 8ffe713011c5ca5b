"use client"

import { useTranslations } from "next-intl"
import { Button } from "@/components/ui/button"
import { SelectField } from "@/components/ui/field"
import { doorInWall, isPlacedDoor } from "@/lib/core/venues/rules/doors"
import type { HallSection } from "@/lib/core/venues/schema"
import { DOOR_SIDES, MAX_DOOR_NAME, MAX_DOORS, type WallDoor } from "@/lib/core/venues/schema/hall-parts"
import { TypedField } from "./typed-field"

type Doors = NonNullable<HallSection["doors"]>

/** The doors in the walls of a section. Those that were placed in the drawing are listed under it. `rows`: the printed labels. */
export function DoorFields({
  doors,
  rows,
  onChange,
}: {
  doors: Doors
  rows: readonly string[]
  onChange: (doors: Doors) => void
}) {
  const t = useTranslations("venues")
  const fresh: WallDoor = { name: t("edit.door"), side: "back" }
  return (
    <fieldset className="m-0 flex flex-col gap-2 border-0 p-0">
      <legend className="mb-1 p-0 text-[14px] text-ink-2">{t("hall.doors")}</legend>
      {doors.map((stored, index) => {
        if (isPlacedDoor(stored)) return null
        const door = doorInWall(stored)
        const { row, ...anywhere } = door
        const set = (next: WallDoor): void => onChange(doors.map((other, at) => (at === index ? next : other)))
        return (
          // biome-ignore lint/suspicious/noArrayIndexKey: doors have no identity of their own
          <div key={index} className="flex items-start gap-2">
            <TypedField
              label={t("hall.doorName")}
              value={door.name}
              maxLength={MAX_DOOR_NAME}
              read={(text) => text.trim()}
              onCommit={(name) => set({ ...door, name })}
              error=""
              className="flex-1"
            />
            <SelectField
              label={t("hall.wall")}
              value={door.side}
              className="w-28"
              onChange={(event) => {
                const side = DOOR_SIDES.find((candidate) => candidate === event.target.value) ?? door.side
                set({ ...(side === "left" || side === "right" ? door : anywhere), side })
              }}
            >
              {DOOR_SIDES.map((side) => (
                <option key={side} value={side}>
                  {t(`hall.sides.${side}`)}
                </option>
              ))}
            </SelectField>
            {door.side === "left" || door.side === "right" || (row !== undefined && !rows.includes(row)) ? (
              <SelectField
                label={t("hall.besideRow")}
                value={row ?? ""}
                className="w-28"
                onChange={({ target: { value } }) => set(value === "" ? anywhere : { ...door, row: value })}
              >
                {[...new Set([...rows, ...(row ? [row] : [])])].map((label) => (
                  <option key={label} value={label}>
                    {label}
                  </option>
                ))}
                <option value="">{t("hall.lastRow")}</option>
              </SelectField>
            ) : null}
            <Button
              size="sm"
              style={{ marginTop: 30 }}
              aria-label={t("edit.take", { name: door.name })}
              onClick={() => onChange(doors.filter((_, at) => at !== index))}
            >
              ×
            </Button>
          </div>
        )
      })}
      <div>
        <Button size="sm" disabled={doors.length >= MAX_DOORS} onClick={() => onChange([...doors, fresh])}>
          {t("hall.addDoor")}
        </Button>
      </div>
    </fieldset>
  )
}
