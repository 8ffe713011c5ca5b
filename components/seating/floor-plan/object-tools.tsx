"use client"

import { type ReactElement, useEffect, useRef } from "react"
import { Button } from "@/components/ui/button"
import { isComposing } from "@/components/ui/is-composing"
import { Menu, type MenuEntry } from "@/components/ui/menu"
import { useToast } from "@/components/ui/toasts"
import { blockId, isTable } from "@/lib/core/venues/rules/floor-plan/objects"
import type { FloorObject } from "@/lib/core/venues/schema/floor-plan"
import { MAX_OBJECT_NAME, TABLE_SHAPES } from "@/lib/core/venues/schema/hall-parts"
import type { Commands } from "./use-commands"
import type { Floor } from "./use-floor"
import { useFloorWords } from "./use-words"

type FieldProps = { label: string; value: string; maxLength: number; width: number; onSave: (text: string) => void }

/** A text that is saved by Enter and when it is left, also when its bar closes. Escape takes it back. */
function InstantField({ label, value, maxLength, width, onSave }: FieldProps): ReactElement {
  const field = useRef<HTMLInputElement>(null)
  const typed = useRef<string | null>(null)
  const save = useRef(() => {})
  save.current = () => {
    const text = typed.current?.trim()
    typed.current = null
    if (text === undefined || text === value) return
    // If it is accepted, the new value comes back at once.
    if (field.current) field.current.value = value
    onSave(text)
  }
  useEffect(() => () => save.current(), [])
  useEffect(() => {
    if (field.current && typed.current === null) field.current.value = value
  }, [value])
  return (
    <input
      ref={field}
      aria-label={label}
      title={label}
      placeholder={label}
      defaultValue={value}
      maxLength={maxLength}
      style={{ width }}
      className="min-h-7 rounded-md border border-line px-2 text-sm placeholder:text-ink-2"
      onChange={({ target }) => {
        typed.current = target.value
      }}
      onBlur={() => save.current()}
      onKeyDown={(event) => {
        const { key, currentTarget } = event
        if (isComposing(event)) return
        if (key === "Enter") save.current()
        if (key !== "Escape") return
        typed.current = null
        currentTarget.value = value
      }}
    />
  )
}

/** The controls for a selected table, block or item. */
export function ObjectTools({
  floor,
  commands,
  object,
}: {
  floor: Floor
  commands: Commands
  object: FloorObject
}): ReactElement {
  const { t } = useFloorWords()
  const tell = useToast()
  const { edit, open } = floor
  const { id, kind } = object
  const isMain = floor.geometry.tables.some((table) => table.id === id && table.main)
  const isRostrum = id === blockId("stage")
  const turns = kind !== "door" && !isRostrum
  const ofTable: MenuEntry[] = [
    ...TABLE_SHAPES.filter((shape) => shape !== kind).map((shape) => ({
      label: t(`tools.become.${shape}`),
      onSelect: () => edit({ op: "shape", id, shape }),
    })),
    ...(floor.data.banquet || isMain
      ? [{ label: t(isMain ? "tools.notMain" : "tools.main"), onSelect: () => edit({ op: "main", id, main: !isMain }) }]
      : []),
    {
      label: t("tools.empty"),
      onSelect: () =>
        commands.unseat((floor.chairsOf.get(id) ?? []).flatMap((seat) => floor.guestAt.get(seat.id)?.id ?? [])),
    },
  ]
  return (
    <>
      <InstantField
        key={id}
        label={t("tools.name")}
        value={object.name}
        maxLength={MAX_OBJECT_NAME}
        width={124}
        onSave={(name) => edit({ op: "rename", id, name })}
      />
      {isTable(object) ? (
        <>
          <InstantField
            key={`${id} number`}
            label={t("tools.number")}
            value={object.label}
            maxLength={12}
            width={48}
            onSave={(label) =>
              label === "" ? tell(t("tools.needsNumber"), "refused") : edit({ op: "number", id, label })
            }
          />
          <span className="flex items-center gap-1 text-sm">
            <Button size="sm" aria-label={t("chairs.fewer")} onClick={() => commands.removeChair(object)}>
              −
            </Button>
            {t("chairs.count", { count: floor.chairsOf.get(id)?.length ?? 0 })}
            <Button size="sm" aria-label={t("chairs.more")} onClick={() => edit({ op: "addChair", id })}>
              +
            </Button>
          </span>
          <Button size="sm" tone="quiet" onClick={() => open({ kind: "reserve", id })}>
            {t("reserve.open")}
          </Button>
        </>
      ) : null}
      {turns && kind !== "round" ? (
        <Button size="sm" tone="quiet" onClick={() => commands.rotate(object, 45)}>
          {t("tools.rotate")}
        </Button>
      ) : null}
      <Menu
        size="sm"
        label={`${t("more")} ▾`}
        entries={[
          ...(isRostrum ? [] : [{ label: t("tools.copy"), onSelect: () => commands.copy(object) }]),
          { label: t("details.open"), onSelect: () => open({ kind: "details", id }) },
          ...(isTable(object) ? ofTable : []),
          { label: t("tools.remove"), danger: true, onSelect: () => commands.remove(object) },
        ]}
      />
    </>
  )
}
