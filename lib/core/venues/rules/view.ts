import type { DoorSide, HallGeometry } from "../schema"

export type HallView = "hall" | "stage"

const OPPOSITE: Record<DoorSide, DoorSide> = { left: "right", right: "left", front: "back", back: "front" }

/**
 * The hall as seen from the stage (台上看): turned by 180 degrees, with the stage at the bottom. Labels
 * and ids stay the same.
 */
export function inView(geometry: HallGeometry, view: HallView): HallGeometry {
  if (view === "hall") return geometry
  const { width, height, stage } = geometry
  const turn = <T extends { x: number; y: number }>(thing: T): T => ({
    ...thing,
    x: width - thing.x,
    y: height - thing.y,
  })
  return {
    ...geometry,
    axis: width - geometry.axis,
    seats: geometry.seats.map(turn),
    stage: stage && { ...stage, x: width - stage.x - stage.width, y: height - stage.y - stage.height },
    lectern: geometry.lectern && turn(geometry.lectern),
    doors: geometry.doors.map((door) => ({ ...turn(door), side: OPPOSITE[door.side] })),
    rowMarks: geometry.rowMarks.map(turn),
    sectionMarks: geometry.sectionMarks.map(turn),
    tables: geometry.tables.map(turn),
    fixtures: geometry.fixtures.map(turn),
    ...(geometry.zones && { zones: geometry.zones.map(turn) }),
  }
}
