import { readPasted, unplacedWords } from "@/lib/core/people/rules/import/pasted"
import type { PersonValues } from "@/lib/core/people/schema"
import { enumerated } from "@/lib/kernel/listed"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { textOf } from "@/lib/kernel/sheets/sheet"

const SHOWN = 60

const unreadable = (line: string) =>
  refuse({ code: "visit_line_unreadable", line: line.slice(0, SHOWN), input: "names" })

/** The people in a pasted list, read like an imported one. One line that is nobody, or one word that has no field, refuses the whole. */
export function pastedPeople(text: string): Outcome<PersonValues[]> {
  const { entries, unread } = readPasted(text.split(/\r\n?|\n/), "INVITED")
  if (unread[0] !== undefined) return unreadable(unread[0])
  const wrong = entries.find(({ row }) => row.isStopped)
  if (wrong) return unreadable(wrong.row.line.cells.map(textOf).filter(Boolean).join(" "))
  for (const entry of entries) {
    const { name, unit, groupName } = entry.values
    // A visit has no groups: one stands for the unit of somebody who has none.
    const words = enumerated([...unplacedWords(entry), ...(unit && groupName ? [groupName] : [])])
    if (words) return refuse({ code: "visit_words_unplaced", name, words: words.slice(0, SHOWN), input: "names" })
  }
  return accept(entries.map(({ values }) => values))
}
