import loadHighs from "highs"
import { NIGHTS, type Problem, worthOf } from "./problems"

/** The problem as an integer programme: as many as possible lodged, then the fewest floors added up over the delegations. */
function programmeOf({ guests, rooms }: Problem): string {
  const pairs = guests.flatMap((guest, g) =>
    rooms.flatMap((room, r) => (room.stepFree || !guest.stepFree ? [{ guest, room, g, r, x: `x${g}_${r}` }] : [])),
  )
  const groups = [...new Set(guests.map(({ group }) => group))]
  const floorOf = ({ guest, room }: (typeof pairs)[number]) => `f${groups.indexOf(guest.group)}_${room.floor}`
  const floors = [...new Set(pairs.map(floorOf))]
  const rows: string[] = []
  const switches: string[] = []
  const sum = (some: typeof pairs) => some.map(({ x }) => `+ ${x}`).join(" ")
  for (const g of guests.keys()) {
    const own = pairs.filter((pair) => pair.g === g)
    if (own.length > 0) rows.push(`${sum(own)} <= 1`)
    for (const floor of new Set(own.map(floorOf)))
      rows.push(`${sum(own.filter((pair) => floorOf(pair) === floor))} - ${floor} <= 0`)
  }
  for (const [r, { beds }] of rooms.entries())
    for (const [n, night] of NIGHTS.entries()) {
      const there = pairs.filter((pair) => pair.r === r && pair.guest.arrivesOn <= night && night < pair.guest.leavesOn)
      if (there.length === 0) continue
      const [men, women] = [`m${r}_${n}`, `w${r}_${n}`]
      const sharing = (sex: string) => sum(there.filter(({ guest }) => !guest.single && guest.sex === sex))
      switches.push(men, women)
      rows.push(`${sharing("MALE")} - ${beds} ${men} <= 0`, `${sharing("FEMALE")} - ${beds} ${women} <= 0`)
      rows.push(`${men} + ${women} ${sum(there.filter(({ guest }) => guest.single))} <= 1`)
    }
  const goal = [...pairs.map(({ guest, x }) => `+ ${worthOf(guest)} ${x}`), ...floors.map((floor) => `- ${floor}`)]
  const binary = [...pairs.map(({ x }) => x), ...floors, ...switches]
  return ["Maximize", goal.join(" "), "Subject To", ...rows, "Binary", ...binary, "End"].join("\n")
}

/** Gives the highest worth that HiGHS proves for a problem, and throws when it proves none. */
export async function prover(): Promise<(problem: Problem) => number> {
  const highs = await loadHighs()
  return (problem) => {
    const { Status, ObjectiveValue } = highs.solve(programmeOf(problem), { mip_rel_gap: 0 })
    if (Status !== "Optimal") throw new Error(`HiGHS ended with ${Status}`)
    return Math.round(ObjectiveValue)
  }
}
