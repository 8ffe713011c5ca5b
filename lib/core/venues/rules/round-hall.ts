import type { HallGeometry } from "../schema"

/** True for a hall with only round tables, without rows and stage. */
export const isRoundHall = ({ stage, tables, seats }: HallGeometry): boolean =>
  stage === null &&
  tables.length > 0 &&
  tables.every((table) => table.shape === "round") &&
  seats.every((seat) => seat.table !== undefined)
