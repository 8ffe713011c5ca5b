import type { Say } from "next-intl"
import type { Seat } from "@/lib/core/venues/schema"
import { groupedBy } from "@/lib/kernel/grouped"
import type { ReportMap } from "@/lib/session/documents/schema/report"
import type { ElectionSetup } from "../schema/election"

/** The voters' seats between two aisles, or those on the stage. `number` counts from the left, as seen from the hall. */
export type VoterBlock = {
  readonly id: string
  readonly section: string
  readonly number: number
  readonly seats: readonly Seat[]
}

export const STAGE_BLOCK = "stage"

/** The blocks in which voters sit, the stage first. */
export function voterBlocks(seats: readonly Seat[]): VoterBlock[] {
  const inOrder = [...seats].sort(
    (a, b) =>
      Number(b.area === "stage") - Number(a.area === "stage") ||
      Number(a.area) - Number(b.area) ||
      a.block - b.block ||
      a.y - b.y,
  )
  const blocks = groupedBy(inOrder, ({ area, block }) => (area === "stage" ? STAGE_BLOCK : `${area}/${block}`))
  return [...blocks].map(([id, own]) => ({
    id,
    section: own[0]?.sectionName ?? "",
    number: (own[0]?.block ?? 0) + 1,
    seats: own,
  }))
}

/** The boxes of an election, in order. Without seats there is one. */
export function boxIdsOf({ boxOfBlock }: ElectionSetup): string[] {
  const numbers = [...new Set(Object.values(boxOfBlock))].sort((a, b) => a - b)
  return numbers.length > 0 ? numbers.map(String) : ["1"]
}

/** The box of a block. One that got voters after the election was set up goes to the last box. */
export const boxOfVoters = (setup: ElectionSetup, { id }: VoterBlock): string =>
  String(setup.boxOfBlock[id] ?? boxIdsOf(setup).at(-1))

export const blockTitle = ({ id, section, number }: VoterBlock, t: Say<"votes">): string =>
  id === STAGE_BLOCK ? section : t("route.block", { section, number })

function boundsOf({ id, seats }: VoterBlock) {
  const xs = seats.map(({ x }) => x)
  const ys = seats.map(({ y }) => y)
  const top = Math.min(...ys)
  const bottom = Math.max(...ys)
  // The stage faces the hall, so its front is below it.
  const depth = id === STAGE_BLOCK ? { front: bottom + 1, back: top } : { front: top - 1, back: bottom }
  return { left: Math.min(...xs) - 0.7, right: Math.max(...xs) + 0.7, ...depth }
}

/** The hall with each voter's box, and one round for each block: out on the left, past the box, back on the right. */
export function routeMap(setup: ElectionSetup, blocks: readonly VoterBlock[], t: Say<"votes">): ReportMap {
  const boxes = [...groupedBy(blocks, (block) => boxOfVoters(setup, block))].map(([box, own]) => {
    const bounds = own.map(boundsOf)
    const x = (Math.min(...bounds.map(({ left }) => left)) + Math.max(...bounds.map(({ right }) => right))) / 2
    return { box, own, bounds, x, y: Math.min(...bounds.map(({ front }) => front)) }
  })
  const seats = boxes.flatMap(({ box, own }) =>
    own.flatMap((block) => block.seats.map(({ x, y }) => ({ x, y, label: box, tone: Number(box) }))),
  )
  const xs = seats.map(({ x }) => x)
  return {
    kind: "map",
    width: Math.max(...xs) + Math.min(...xs),
    height: Math.max(...seats.map(({ y }) => y)) + 2,
    seats,
    places: boxes.map(({ box, x, y }) => ({ x, y, label: t("box", { box }) })),
    ways: boxes.flatMap(({ bounds, x, y }) =>
      bounds.map(
        ({ left, right, front, back }) =>
          [
            [left, back],
            [left, front],
            [x, y],
            [right, front],
            [right, back],
          ] as const,
      ),
    ),
  }
}
