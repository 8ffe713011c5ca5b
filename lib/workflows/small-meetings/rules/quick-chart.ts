import { initialSettings } from "@/lib/core/events/rules/assembly"
import type { EventSettings } from "@/lib/core/events/schema"
import type { Participant } from "@/lib/core/people/schema"
import { BLANK_PERSON, PLANNED_FIELDS } from "@/lib/core/people/schema/fields"
import { hallGeometry } from "@/lib/core/venues/rules/geometry"
import { usualHall } from "@/lib/core/venues/rules/usual-hall"
import type { HallDescription } from "@/lib/core/venues/schema"
import { pick } from "@/lib/kernel/pick"
import { seatHall } from "@/lib/seating/rules/seat-hall"
import type { QuickChartInput } from "../schema/quick-chart"
import { BY_RANK } from "./seating-defaults"

type Named = Pick<Participant, "name" | "unit" | "post">
export type QuickSeating = {
  hall: HallDescription
  roster: Participant[]
  customs: EventSettings
  assignments: { seatId: string; person: Participant }[]
}

function buildHall(
  { layout, onRostrum, perTable }: QuickChartInput,
  hosts: number,
  visitors: number,
  floor: string,
): HallDescription {
  const count = hosts + visitors
  const hall = (name: string, capacity: number): HallDescription =>
    usualHall("", floor, { layout: name, capacity }, onRostrum)
  switch (layout) {
    case "boardroom":
      return hall(layout, Math.max(2, count))
    case "u":
      return hall(layout, Math.max(5, count))
    case "square":
      return hall(layout, Math.max(8, count))
    // Sides of odd length, so that the first of each side face each other.
    case "facing": {
      const side = 2 * Math.floor(Math.max(hosts, visitors) / 2) + 1
      const { sections } = hall("boardroom", 2)
      return {
        name: "",
        sections: sections.map((section) => ({
          ...section,
          rows: section.rows.map((row) => ({ ...row, blocks: [side] })),
        })),
      }
    }
    case "topTable":
      return hall("theatre", Math.max(1, count - onRostrum))
    case "round":
      return hall(`rounds of ${perTable}`, Math.ceil(count / perTable) * perTable)
    case "theatre":
    case "classroom":
      return hall(layout, count)
  }
}

/** Seats at least one person in a generated hall. The given order is the order of rank. `floor` names the hall's section. */
export function seatInTypedOrder(
  input: QuickChartInput,
  hosts: readonly Named[],
  visitors: readonly Named[],
  floor: string,
): QuickSeating {
  const roster = [...hosts, ...visitors].map(
    ({ name, unit, post }, index): Participant => ({
      ...pick(BLANK_PERSON, PLANNED_FIELDS),
      id: String(index),
      personId: String(index),
      name,
      unit,
      post,
      category: input.layout === "facing" && index >= hosts.length ? "INVITED" : "DEPUTY",
      rank: index + 1,
      listNumber: index + 1,
      groupId: null,
      groupShortName: "",
      groupPosition: 0,
    }),
  )
  const hall = buildHall(input, hosts.length, visitors.length, floor)
  const customs: EventSettings = { ...initialSettings("ordinary"), strokeRule: "published" }
  const ids = roster.map(({ id }) => id)
  const atHead = {
    boardroom: 1,
    u: 1,
    square: 1,
    facing: hosts.length,
    topTable: input.onRostrum,
    theatre: 0,
    classroom: 0,
    round: 0,
  }[input.layout]
  const { assignments } = seatHall({
    geometry: hallGeometry(hall),
    participants: roster,
    attendIds: ids,
    chairGroup: null,
    chairIds: ids.slice(0, atHead),
    kind: "OTHER",
    settings: { ...BY_RANK, rostrum: "chairs" },
    customs,
    locked: [],
  })
  const seats = new Map(assignments.map(({ participationId, seatId }) => [participationId, seatId]))
  // The stage tells the engine that desks face the front. It is drawn only if people sit on it.
  const drawn = input.layout === "topTable" ? hall : { name: hall.name, sections: hall.sections }
  return {
    hall: drawn,
    roster,
    customs,
    assignments: roster.map((person) => {
      const seatId = seats.get(person.id)
      if (!seatId)
        throw new Error(`The layout ${input.layout} has no seat for person ${person.listNumber} of ${roster.length}.`)
      return { seatId, person }
    }),
  }
}
