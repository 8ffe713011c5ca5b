"use client"

import { type ReactElement, useState } from "react"
import type { WholeChange } from "@/components/seating/seat-editor/whole-change"
import { Button } from "@/components/ui/button"
import { SelectField, TextField } from "@/components/ui/field"
import { Callout } from "@/components/ui/panel"
import { useAction } from "@/components/ui/use-action"
import { MAX_SEATS } from "@/lib/core/venues/rules/check/limits"
import { findBlock, isPlainBlock } from "@/lib/core/venues/rules/floor-plan/blocks"
import { hasSeats } from "@/lib/core/venues/rules/floor-plan/objects"
import { type FloorObject, MAX_CHAIRS, MAX_FLOOR_SIDE, MAX_TABLES } from "@/lib/core/venues/schema/floor-plan"
import { MAX_OBJECT_NAME } from "@/lib/core/venues/schema/hall-parts"
import { type LayoutSource, MAX_PICTURE_MB } from "@/lib/seating/schema/layout"
import { FieldsDialog, LengthField, lengthIn, NumberField, numberIn } from "./fields-dialog"
import type { Floor } from "./use-floor"
import { useFloorWords } from "./use-words"

type Props = { floor: Floor; whole: WholeChange }

const LENGTH = { min: 0.2, max: MAX_FLOOR_SIDE }
const POSITION = { min: -MAX_FLOOR_SIDE, max: MAX_FLOOR_SIDE }
const PAIR = "grid grid-cols-2 gap-3"

/** Replaces the session's layout: by tables or rows for so many guests, or by one of the room's. */
export function StartDialog({ floor, whole }: Props): ReactElement {
  const { t } = useFloorWords()
  const close = (): void => floor.open(null)
  const start = useAction(floor.actions.startLayout, {
    done: ({ unseated }) => t("start.done", { unseated }),
    onDone: close,
  })
  const [kind, setKind] = useState("tables")
  const guests = Math.max(1, [...floor.guests.values()].filter(({ attends }) => attends).length)
  const sourceOf = (fields: FormData): LayoutSource => {
    if (kind === "tables") return { kind, guests: numberIn(fields, "guests"), size: numberIn(fields, "size") }
    if (kind === "rows") return { kind, seats: numberIn(fields, "guests") }
    return kind === "room" ? { kind } : { kind: "named", id: kind }
  }
  return (
    <FieldsDialog
      title={t("start.title")}
      lead={t("start.lead")}
      confirm={t("start.confirm")}
      busy={start.busy}
      onClose={close}
      onSubmit={(fields) => whole(() => start.run({ ...floor.target, from: sourceOf(fields) }))}
    >
      <SelectField label={t("start.from")} value={kind} onChange={({ target }) => setKind(target.value)}>
        <option value="tables">{t("start.tables")}</option>
        <option value="rows">{t("start.rows")}</option>
        <option value="room">{t("start.room")}</option>
        {floor.data.layouts.named.map((layout) => (
          <option key={layout.id} value={layout.id}>
            {t("start.named", layout)}
          </option>
        ))}
      </SelectField>
      {kind === "tables" || kind === "rows" ? (
        <div className={PAIR}>
          <NumberField
            isWhole
            label={t("start.guests")}
            name="guests"
            value={guests}
            min={1}
            max={kind === "rows" ? MAX_SEATS : MAX_TABLES * MAX_CHAIRS}
          />
          {kind === "tables" ? (
            <NumberField isWhole label={t("start.size")} name="size" value={10} min={2} max={MAX_CHAIRS} />
          ) : null}
        </div>
      ) : null}
      {floor.seats.length > 0 ? <Callout tone="amber">{t("start.warning")}</Callout> : null}
    </FieldsDialog>
  )
}

/** Keeps the session's layout with its room, for other sessions to start from. */
export function SaveDialog({ floor }: Pick<Props, "floor">): ReactElement {
  const { t } = useFloorWords()
  const close = (): void => floor.open(null)
  const save = useAction(floor.actions.saveLayout, { done: t("keep.done"), onDone: close })
  const [name, setName] = useState("")
  const isTaken = floor.data.layouts.named.some((layout) => layout.name === name.trim())
  return (
    <FieldsDialog
      title={t("keep.title")}
      lead={t("keep.lead")}
      confirm={t(isTaken ? "keep.replace" : "save")}
      busy={save.busy}
      onClose={close}
      onSubmit={() => save.run({ ...floor.target, name })}
    >
      <TextField
        label={t("keep.name")}
        required
        maxLength={MAX_OBJECT_NAME}
        value={name}
        onChange={({ target }) => setName(target.value)}
      />
    </FieldsDialog>
  )
}

/** The size of the room, and the venue's own plan under it. */
export function RoomDialog({ floor, whole }: Props): ReactElement {
  const { t } = useFloorWords()
  const close = (): void => floor.open(null)
  const upload = useAction(floor.actions.uploadPicture, { onDone: close })
  const { width, height, picture } = floor.description.floorPlan
  const submit = (fields: FormData): void => {
    const size = { width: lengthIn(fields, "width"), height: lengthIn(fields, "height") }
    const isNew = (value: number, old: number): boolean => Math.abs(value - old) > 0.02
    if (isNew(size.width, width) || isNew(size.height, height)) floor.edit({ op: "room", ...size })
    const placed = { x: lengthIn(fields, "x"), y: lengthIn(fields, "y"), width: lengthIn(fields, "pictureWidth") }
    if (picture && (isNew(placed.x, picture.x) || isNew(placed.y, picture.y) || isNew(placed.width, picture.width)))
      floor.edit({
        op: "picture",
        picture: { ...picture, ...placed, height: (picture.height * placed.width) / picture.width },
      })
    close()
  }
  return (
    <FieldsDialog
      title={t("room.title")}
      lead={t("units")}
      confirm={t("save")}
      busy={upload.busy}
      onClose={close}
      onSubmit={submit}
    >
      <div className={PAIR}>
        <LengthField label={t("room.width")} name="width" value={width} {...LENGTH} min={5} />
        <LengthField label={t("room.height")} name="height" value={height} {...LENGTH} min={5} />
      </div>
      <TextField
        type="file"
        accept=".png,.jpg,.jpeg,.webp,.pdf"
        label={t("room.picture")}
        hint={t("room.pictureHint", { limit: MAX_PICTURE_MB })}
        onChange={({ target }) => {
          const file = target.files?.[0]
          if (file) whole(() => upload.run({ ...floor.target, file }))
        }}
      />
      {picture ? (
        <>
          <div className="grid grid-cols-3 gap-3">
            <LengthField label={t("room.pictureWidth")} name="pictureWidth" value={picture.width} {...LENGTH} />
            <LengthField label={t("details.x")} name="x" value={picture.x} {...POSITION} />
            <LengthField label={t("details.y")} name="y" value={picture.y} {...POSITION} />
          </div>
          <Button
            className="justify-self-start"
            onClick={() => floor.edit({ op: "picture", picture: null }) && close()}
          >
            {t("room.removePicture")}
          </Button>
        </>
      ) : null}
    </FieldsDialog>
  )
}

/** The exact place, angle and size of an object, and the rows of a block. */
export function DetailsDialog({ floor, object }: { floor: Floor; object: FloorObject }): ReactElement {
  const { t, ...words } = useFloorWords()
  const { id } = object
  const found = findBlock(floor.description, id)
  const block = found && isPlainBlock(found) ? { rows: found.rows.length, seats: found.rows[0]?.blocks[0] ?? 1 } : null
  const submit = (fields: FormData): void => {
    const read = (name: "x" | "y" | "angle" | "width" | "height"): number =>
      fields.has(name) ? (name === "angle" ? numberIn : lengthIn)(fields, name) : object[name]
    const place = { x: read("x"), y: read("y"), angle: read("angle"), width: read("width"), height: read("height") }
    const size = { rows: numberIn(fields, "rows"), seats: numberIn(fields, "seats") }
    const isResized = block !== null && (size.rows !== block.rows || size.seats !== block.seats)
    if (isResized) floor.edit({ op: "rows", id, ...size })
    floor.edit({ op: "place", id, ...place })
    floor.open(null)
  }
  return (
    <FieldsDialog
      title={words.object(object)}
      lead={t("units")}
      confirm={t("save")}
      onClose={() => floor.open(null)}
      onSubmit={submit}
    >
      <div className={PAIR}>
        {block ? (
          <>
            <NumberField isWhole label={t("details.rows")} name="rows" value={block.rows} min={1} max={100} />
            <NumberField isWhole label={t("details.seats")} name="seats" value={block.seats} min={1} max={100} />
          </>
        ) : null}
        {hasSeats(object) ? null : (
          <>
            <LengthField label={t("details.width")} name="width" value={object.width} {...LENGTH} />
            <LengthField label={t("details.height")} name="height" value={object.height} {...LENGTH} />
          </>
        )}
        <LengthField label={t("details.x")} name="x" value={object.x} {...POSITION} />
        <LengthField label={t("details.y")} name="y" value={object.y} {...POSITION} />
        {object.kind === "door" ? null : (
          <NumberField label={t("details.angle")} name="angle" value={object.angle} min={0} max={360} />
        )}
      </div>
    </FieldsDialog>
  )
}
