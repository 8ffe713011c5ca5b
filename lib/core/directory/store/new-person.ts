import { personsNamed } from "@/lib/core/people/queries/joinable"
import { withUnitMeant } from "@/lib/core/people/queries/unit-names"
import { cleanValues } from "@/lib/core/people/rules/clean"
import { personData } from "@/lib/core/people/store/person-data"
import type { Person } from "@/lib/generated/prisma/client"
import type { Actor } from "@/lib/kernel/actor"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import type { Tx } from "@/lib/platform/db"
import type { NewPerson } from "../schema/inputs"

/**
 * Enters a person in the caller's transaction. Refuses `name_known` while the actor sees somebody of that name and has not said
 * that this is another, and `person_known` when the phone is the same too.
 */
export async function insertPerson(tx: Tx, actor: Actor, input: NewPerson): Promise<Outcome<Person>> {
  const cleaned = cleanValues(await withUnitMeant(tx, personData(input)))
  if (!cleaned.ok) return cleaned
  const { name, phone } = cleaned.value
  const namesakes = await personsNamed(tx, actor, [name])
  if (phone !== "" && namesakes.some((other) => other.phone === phone)) return refuse({ code: "person_known", name })
  if (namesakes.length > 0 && !input.namesake) {
    const others = namesakes.slice(0, 3).map((other) => [other.name, other.unit, other.post].filter(Boolean).join(" "))
    return refuse({ code: "name_known", others })
  }
  return accept(await tx.person.create({ data: cleaned.value }))
}
