import type { KeptColumns } from "@/lib/core/imports/schema/kept"
import { groupedBy } from "@/lib/kernel/grouped"

/** A further column of the list in a person's form. `choices`: the answers that the list has in it. */
export type KeptField = { heading: string; text: string; choices: string[] }
type Row = { keptColumns?: KeptColumns; standsForId?: string | null }

const MAX_CHOICES = 20
const PHONE_LIKE = /(?:\d[ ()-]{0,2}){7}/

/** A column of free text offers no choices, and other people's numbers are never offered. A substitute has no sign-ups of their own. */
export function listKeptFields(person: Row, everybody: readonly Row[]): KeptField[] {
  const cells = (person.standsForId ? [person] : everybody).flatMap(({ keptColumns = [] }) => keptColumns)
  return Array.from(
    groupedBy(cells, ({ heading }) => heading),
    ([heading, column]) => {
      const answers = [...new Set(column.map(({ text }) => text))]
      const isChoice = answers.length < column.length && answers.length <= MAX_CHOICES
      return {
        heading,
        text: person.keptColumns?.find((cell) => cell.heading === heading)?.text ?? "",
        choices: isChoice ? answers.filter((text) => !PHONE_LIKE.test(text)).sort() : [],
      }
    },
  )
}
