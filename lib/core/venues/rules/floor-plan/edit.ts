import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { type HallDescription, hallDescription } from "../../schema"
import { type Addable, type FloorEdit, type FloorItem, type FloorObject, MAX_CHAIRS } from "../../schema/floor-plan"
import type { Placement } from "../../schema/hall-parts"
import { hallGeometry } from "../geometry"
import { validateHall } from "../hall-check"
import { tableSize } from "../layout/placed-tables"
import { addBlock, changeBlock, findBlock, resizeBlock } from "./blocks"
import { DOOR_SIZE, type FloorDescription, toFloorPlan } from "./convert"
import { blockId, CHAIR_REACH, floorObjects, hasSeats, isTable, itemId } from "./objects"
import { findFreePlace, GRID, landingPlace, resizeRoom } from "./space"
import { addChair, addTable, changeTable, mapTables, markSeat, numberTable, renumberTables } from "./tables"

/** `floor_limit`: too many tables, chairs, blocks or items, or a room that is too large. */
export type FloorRefusal = { readonly code: "no_such_object" | "floor_limit" | "name_taken" | "last_chair" }

const NEW_CHAIRS = 8
const NEW_BLOCK = { rows: 4, seats: 8 }
const ITEM_SIZES = {
  stage: { width: 10, height: 3 },
  area: { width: 8, height: 6 },
  pillar: { width: 1, height: 1 },
  door: DOOR_SIZE,
}

const withItems = (description: FloorDescription, items: FloorItem[]): FloorDescription => ({
  ...description,
  floorPlan: { ...description.floorPlan, items },
})

const changeItem = (description: FloorDescription, id: string, change: Partial<FloorItem> | null): FloorDescription =>
  withItems(
    description,
    description.floorPlan.items.flatMap((item) =>
      itemId(item.key) !== id ? item : change ? { ...item, ...change } : [],
    ),
  )

const chairsAt = (description: FloorDescription, tableId: string): number =>
  hallGeometry(description).seats.filter(({ table }) => table === tableId).length

function add(description: FloorDescription, key: string, what: Addable, name: string): FloorDescription {
  const room = description.floorPlan
  const objects = floorObjects(description)
  const place = (size: { width: number; height: number }): Placement => {
    const y = what === "door" ? room.height : what === "stage" || what === "oneSided" ? 0 : room.height / 2
    return findFreePlace({ kind: what, x: room.width / 2, y, angle: 0, ...size }, objects, room)
  }
  if (what === "rows") {
    const rows = Array.from({ length: NEW_BLOCK.rows }, (_, at) => ({
      label: String(at + 1),
      blocks: [NEW_BLOCK.seats],
    }))
    const at = place({ width: NEW_BLOCK.seats, height: NEW_BLOCK.rows })
    return addBlock(description, { key, name: name || key, rows, numbering: { scheme: "left-to-right" }, at })
  }
  if (what === "round" || what === "long" || what === "oneSided") {
    const last = objects.findLast(({ kind }) => kind === what)
    const chairs = last ? chairsAt(description, last.id) : NEW_CHAIRS
    const { width, height } = tableSize(what, chairs)
    const at = place({ width: width + (what === "round" ? 2 * CHAIR_REACH : 0), height: height + 2 * CHAIR_REACH })
    return addTable(description, key, chairs, { shape: what, ...at, ...(name && { name }) })
  }
  return withItems(description, [
    ...room.items,
    { key, kind: what, name, ...ITEM_SIZES[what], ...place(ITEM_SIZES[what]) },
  ])
}

/** A copy stands near the original. It has no people, and a table's copy has a new number and no name. */
function copy(description: FloorDescription, object: FloorObject, key: string): FloorDescription {
  const { items } = description.floorPlan
  const at = findFreePlace(object, floorObjects(description), description.floorPlan)
  const { kind } = object
  if (kind === "round" || kind === "long" || kind === "oneSided")
    return addTable(description, key, chairsAt(description, object.id), { shape: kind, ...at })
  const block = findBlock(description, object.id)
  if (block) return addBlock(description, { ...block, key, at })
  const item = items.find((candidate) => itemId(candidate.key) === object.id)
  return item ? withItems(description, [...items, { ...item, key, ...at }]) : description
}

function change(
  description: FloorDescription,
  object: FloorObject,
  to: { at?: Placement; name?: string } | null,
): FloorDescription {
  const { id } = object
  const fields = to && { ...to.at, ...(to.name !== undefined && { name: to.name }) }
  if (isTable(object))
    return changeTable(description, id, (row) => fields && { ...row, table: { ...row.table, ...fields } })
  return object.kind === "rows" ? changeBlock(description, id, to) : changeItem(description, id, fields)
}

function editObject(
  description: FloorDescription,
  object: FloorObject,
  edit: Extract<FloorEdit, { id: string }>,
): FloorDescription {
  const { id } = object
  const land = (changed: FloorObject): Placement => landingPlace(changed, changed, description.floorPlan)
  switch (edit.op) {
    case "copy":
      return copy(description, object, edit.key)
    case "remove":
      return change(description, object, null)
    case "move":
      return change(description, object, { at: land({ ...object, x: edit.x, y: edit.y }) })
    case "rotate":
      return id === blockId("stage")
        ? description
        : change(description, object, { at: land({ ...object, angle: edit.angle % 360 }) })
    case "place": {
      const size = hasSeats(object) ? {} : { width: edit.width, height: edit.height }
      const angle = id === blockId("stage") ? 0 : edit.angle % 360
      return change(changeItem(description, id, size), object, {
        at: land({ ...object, ...size, x: edit.x, y: edit.y, angle }),
      })
    }
    case "rename":
      return object.kind === "rows" && edit.name === "" ? description : change(description, object, { name: edit.name })
    case "number":
      return isTable(object) ? numberTable(description, id, edit.label, object.label) : description
    case "shape":
      return changeTable(description, id, (row) => ({ ...row, table: { ...row.table, shape: edit.shape } }))
    case "addChair":
      return addChair(description, id, MAX_CHAIRS)
    case "main":
      return mapTables(description, (row, own) => ({
        ...row,
        main: own === id ? edit.main : row.main === true && !edit.main,
      }))
    case "rows":
      return resizeBlock(description, id, edit.rows, edit.seats)
  }
}

/** Moves an object that has grown through a wall back in, so that the room need not grow. */
function keptInside(description: FloorDescription, id: string): FloorDescription {
  const object = floorObjects(description).find((candidate) => candidate.id === id)
  if (!object) return description
  const at = landingPlace(object, object, description.floorPlan)
  return Math.hypot(at.x - object.x, at.y - object.y) > GRID ? change(description, object, { at }) : description
}

function edited(description: FloorDescription, edit: FloorEdit): Outcome<FloorDescription, FloorRefusal> {
  const room = description.floorPlan
  const objects = floorObjects(description)
  if ("key" in edit && objects.some(({ id }) => id.split(/[/:]/).includes(edit.key)))
    return refuse({ code: "name_taken" })
  if ("id" in edit) {
    const object = objects.find(({ id }) => id === edit.id)
    return object
      ? accept(keptInside(editObject(description, object, edit), object.id))
      : refuse({ code: "no_such_object" })
  }
  if ("seatId" in edit) {
    const table = hallGeometry(description).seats.find(({ id }) => id === edit.seatId)?.table
    if (table === undefined) return refuse({ code: "no_such_object" })
    if (edit.op === "accessible") return accept(markSeat(description, edit.seatId, { accessible: edit.accessible }))
    if (chairsAt(description, table) === 1) return refuse({ code: "last_chair" })
    return accept(markSeat(description, edit.seatId, { removed: true }))
  }
  if (edit.op === "add") return accept(add(description, edit.key, edit.what, edit.name))
  if (edit.op === "renumber") return accept(renumberTables(description))
  if (edit.op === "room") return accept({ ...description, floorPlan: resizeRoom(room, objects, edit) })
  const { picture: _, ...bare } = room
  return accept({ ...description, floorPlan: edit.picture ? { ...bare, picture: edit.picture } : bare })
}

/** Applies one edit to any hall. The room grows if an object needs it. Seats that stay keep their ids. */
export function applyFloorEdit(given: HallDescription, edit: FloorEdit): Outcome<FloorDescription, FloorRefusal> {
  const outcome = edited(toFloorPlan(given), edit)
  if (!outcome.ok) return outcome
  const room = outcome.value.floorPlan
  const description = { ...outcome.value, floorPlan: resizeRoom(room, floorObjects(outcome.value), room) }
  if (!hallDescription.safeParse(description).success) return refuse({ code: "floor_limit" })
  const problem = validateHall(description).find(({ code }) => code !== "no_seats")
  if (problem) return refuse({ code: problem.code.endsWith("_twice") ? "name_taken" : "floor_limit" })
  return accept(description)
}
