import type { ScopeItem } from "../../schema"
import { itemsIn, linkAsBefore, type NameOf, peoplePartOf } from "../import/billed"
import { labelOf } from "../import/labelled"
import { readPeople } from "../import/row-people"
import type { ScopeRoster } from "../scope"
import { sameItem } from "../scope-words"

type BilledLines = Record<"speaker" | "moderator" | "description", string>

/** A calendar has no field for speakers, so its description may begin with "Speakers: …" and "Moderator: …", as in our exports. */
export function splitBilledLines(text: string): BilledLines {
  const lines = text.split("\n")
  const names = { speaker: "", moderator: "" }
  for (;;) {
    const { part, text: written = "" } = labelOf(lines[0] ?? "") ?? {}
    if ((part !== "speaker" && part !== "moderator") || names[part] !== "" || written.length > 200) break
    names[part] = written
    lines.shift()
  }
  return { ...names, description: lines.join("\n").trim() }
}

/** The scope with the speakers and moderators whom such lines name. A role without a line stays as it is. */
export function withBilledPeople(
  scopes: readonly ScopeItem[],
  { speaker, moderator }: BilledLines,
  before: readonly ScopeItem[],
  roster: ScopeRoster,
  nameOf: NameOf,
): readonly ScopeItem[] {
  if (speaker === "" && moderator === "") return scopes
  const read = linkAsBefore(readPeople({ scope: "", chair: "", speaker, moderator }, roster).items, before, nameOf)
  const isReplaced = (item: ScopeItem): boolean =>
    itemsIn(read, peoplePartOf(item)).length > 0 || read.some((other) => sameItem(item, other))
  return [...scopes.filter((item) => !isReplaced(item)), ...read]
}
