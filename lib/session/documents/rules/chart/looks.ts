import type { Category, Participant } from "@/lib/core/people/schema"
import { CATEGORIES } from "@/lib/core/people/schema/fields"
import { groupColour, groupPlaces } from "@/lib/core/venues/rules/group-colours"
import { PATTERNS, type SeatLookOnPaper } from "../../schema/chart"
import { categoryWords, type Paper, peopleById } from "../paper"

/** Colours for people without a delegation. The pattern of the strip distinguishes them in black and white. */
const CATEGORY_LOOKS: Record<Category, Pick<SeatLookOnPaper, "fill" | "line" | "ink" | "pattern">> = {
  DEPUTY: { fill: "#ffffff", line: "#8c867a", ink: "#8c867a", pattern: "plain" },
  OBSERVER: { fill: "#f4f1ea", line: "#b9b2a4", ink: "#b9b2a4", pattern: "plain" },
  INVITED: { fill: "#faf3de", line: "#c9b26a", ink: "#a78a2e", pattern: "bars" },
  AUDITOR: { fill: "#f4f1ea", line: "#b9b2a4", ink: "#8c867a", pattern: "dots" },
  STAFF: { fill: "#eef1ee", line: "#a9b5a9", ink: "#7d8a7d", pattern: "hatch" },
  SPEAKER: { fill: "#efe9f7", line: "#b3a1cf", ink: "#7d63a8", pattern: "back" },
  PRESS: { fill: "#eef1f4", line: "#a9b2bb", ink: "#77828c", pattern: "back" },
}

/** The legend prints it before the name, so a short name that is only some of the name's words is not used. */
const abbreviate = ({ name, shortName }: { name: string; shortName: string }): string =>
  shortName === "" || ` ${name} `.toLowerCase().includes(` ${shortName} `.toLowerCase()) ? name : shortName

/**
 * The looks needed for these people, delegations first, and the look of each person. Colours match the screen
 * (groupColour); the patterns are for black-and-white printing.
 */
export function looksFor(
  paper: Paper,
  seated: readonly string[],
): { looks: SeatLookOnPaper[]; lookOf: Map<string, number> } {
  const people = peopleById(paper)
  const delegations = paper.plan.groups.filter((group) => group.kind === "DELEGATION")
  const keyOf = (person: Participant): string =>
    person.category === "DEPUTY" && delegations.some((group) => group.id === person.groupId)
      ? `group ${person.groupId}`
      : `category ${person.category}`
  const members = new Map<string, string[]>()
  for (const id of seated) {
    const person = people.get(id)
    if (person) members.set(keyOf(person), [...(members.get(keyOf(person)) ?? []), id])
  }
  const looks: SeatLookOnPaper[] = []
  const lookOf = new Map<string, number>()
  const add = (key: string, look: Omit<SeatLookOnPaper, "count">) => {
    const ids = members.get(key)
    if (!ids) return
    for (const id of ids) lookOf.set(id, looks.length)
    looks.push({ ...look, count: paper.t("people", { count: ids.length }) })
  }
  const places = groupPlaces(delegations)
  for (const group of delegations) {
    const place = places.get(group.id) ?? 0
    const { fill, line, ink } = groupColour(place)
    // There are as many patterns as colours, so each round of colours begins one pattern later.
    const pattern = PATTERNS[(place + Math.floor(place / PATTERNS.length)) % PATTERNS.length] ?? "plain"
    add(`group ${group.id}`, {
      fill,
      line,
      ink,
      pattern,
      label: group.name,
      abbreviation: abbreviate(group),
    })
  }
  for (const category of CATEGORIES) {
    const label = categoryWords(paper, category)
    add(`category ${category}`, { ...CATEGORY_LOOKS[category], label, abbreviation: label })
  }
  return { looks, lookOf }
}
