import { nameKey, splitAnnotation } from "@/lib/core/names/rules/normalise"
import { personsNamed } from "@/lib/core/people/queries/joinable"
import type { Actor } from "@/lib/kernel/actor"
import { groupedBy } from "@/lib/kernel/grouped"
import { db, type Tx } from "@/lib/platform/db"
import type { DirectoryPerson } from "../schema/body"

/** `people` has nobody, the one who is meant, or several of whom the user must choose. */
export type NameMatch = { typed: string; name: string; found: "none" | "one" | "several"; people: DirectoryPerson[] }

/**
 * Looks typed names up among the people whom the actor may see, one answer for each name. A remark in brackets that names the
 * unit or post of one namesake chooses that one: 王伟（财政局）.
 */
export async function matchNames(actor: Actor, names: readonly string[], tx: Tx = db()): Promise<NameMatch[]> {
  const byName = groupedBy(await personsNamed(tx, actor, names), ({ name }) => nameKey(name))
  return names.map((typed) => {
    const { name, annotation } = splitAnnotation(typed)
    const namesakes = byName.get(nameKey(typed)) ?? []
    const meant = namesakes.filter(({ unit, post }) => annotation !== "" && (unit + post).includes(annotation))
    const people = (meant.length > 0 ? meant : namesakes).map(({ id, name, unit, post }) => {
      return { personId: id, name, unit, post }
    })
    return { typed, name, found: people.length === 0 ? "none" : people.length === 1 ? "one" : "several", people }
  })
}
