import { lettersOf } from "@/lib/core/meetings/rules/sign-ups"
import type { AnswerColumn } from "./columns"

type Dishes = Record<string, string[]>

/** `guests`: how many the row brings. `inName`: how many of them its name includes. `labels`: the known dishes, by heading. */
type Row = {
  readonly guests: number
  readonly inName: number
  readonly labels: ReadonlyMap<string, readonly string[]>
  readonly choose: (column: AnswerColumn, text: string) => string[]
}

/** A cell with as many known dishes as its row has people gives one to each. Any other is one dish, for all in the row's name. */
function splitDishes(column: AnswerColumn, text: string, { guests, inName, labels, choose }: Row): string[][] {
  const known = new Set(labels.get(column.heading)?.map(lettersOf))
  const parts = text.split(/[/／,，;；、+&]| and /).map((part) => part.trim())
  const isOneEach =
    guests > 0 &&
    parts.length === guests + 1 &&
    parts.every((part) => part !== "" && known.has(lettersOf(part))) &&
    !column.question?.options.some(({ label }) => label === text)
  if (isOneEach) return parts.map((part) => choose(column, part))
  return Array(inName + 1).fill(text === "" ? [] : choose(column, text))
}

/** The dishes of a row's person and then of each guest. A column of the guest's dish goes before what the host's says. */
export function readMeals(cells: readonly [AnswerColumn, string][], row: Row): Dishes[] {
  const people: Dishes[] = [{}]
  const serve = (at: number, heading: string, dishes: string[]): void => {
    people[at] = { ...people[at], [heading]: dishes }
  }
  for (const [column, text] of cells.filter(([{ use }]) => use === "MEAL"))
    for (const [at, dishes] of splitDishes(column, text, row).entries()) serve(at, column.heading, dishes)
  for (const [column, text] of cells) {
    const { mealHeading } = column
    if (mealHeading) serve(1, mealHeading, text === "" ? (people[1]?.[mealHeading] ?? []) : row.choose(column, text))
  }
  return people
}
