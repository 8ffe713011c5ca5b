import { type Coverage, missingGlyphs } from "@/lib/core/names/rules/glyphs"
import { type Paper, peopleById } from "./paper"

export type RareName = { name: string; characters: string }

/** The names of one meeting with characters that the print fonts lack. They would be printed as boxes. */
export function rareNames(paper: Paper, meetingId: string, coverage: Coverage): RareName[] {
  const meeting = paper.plan.meetings.find((candidate) => candidate.id === meetingId)
  const seats = paper.plan.seating.find((seating) => seating.meetingId === meetingId)?.seats ?? []
  const ids = [...(meeting?.attend ?? []), ...(meeting?.chair ?? []), ...seats.map((seat) => seat.participationId)]
  const people = peopleById(paper)
  return [...new Set(ids)].flatMap((id) => {
    const name = people.get(id)?.name ?? ""
    const characters = missingGlyphs(name, coverage).join("")
    return characters === "" ? [] : [{ name, characters }]
  })
}
