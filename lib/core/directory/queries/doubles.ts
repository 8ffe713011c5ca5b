import { officeSettingsOf } from "@/lib/core/office/queries/settings"
import { joinablePersons } from "@/lib/core/people/queries/joinable"
import { maskedPhone } from "@/lib/core/people/rules/masked-phone"
import type { Actor } from "@/lib/kernel/actor"
import { db } from "@/lib/platform/db"
import { mayOpenDirectory } from "../policy"
import { type ComparedPerson, type PersonPair, pairKey, probablePersonPairs, probableUnitPairs } from "../rules/doubles"
import { type UnitLine, unitsFor } from "./units"

/** So many pairs of each kind are shown. The others follow as these are settled. */
const SHOWN = 200

/** `more`: how many pairs are not shown. */
export type Doubles = { people: PersonPair[]; units: [UnitLine, UnitLine][]; more: number }

/** The records that the actor sees and that may be doubles, without those that were said to differ. Null without a directory. */
export async function probableDoubles(actor: Actor): Promise<Doubles | null> {
  if (!mayOpenDirectory(actor)) return null
  const persons = await db().person.findMany({
    where: await joinablePersons(db(), actor),
    select: { id: true, name: true, unit: true, post: true, phone: true, sex: true },
    orderBy: [{ createdAt: "asc" }, { id: "asc" }],
  })
  const distinctPersons = await db().distinctPersons.findMany()
  const distinctUnits = await db().distinctUnits.findMany({ include: { first: true, second: true } })
  const settled = new Set([
    ...distinctPersons.map(({ firstId, secondId }) => pairKey(firstId, secondId)),
    ...distinctUnits.map(({ first, second }) => pairKey(first.name, second.name)),
  ])
  const people = probablePersonPairs(persons).filter(({ first, second }) => !settled.has(pairKey(first.id, second.id)))
  const units = probableUnitPairs(await unitsFor(actor)).filter(([a, b]) => !settled.has(pairKey(a.name, b.name)))
  const { maskPhones } = await officeSettingsOf()
  const shown = (person: ComparedPerson): ComparedPerson =>
    maskPhones ? { ...person, phone: maskedPhone(person.phone) } : person
  return {
    people: people
      .slice(0, SHOWN)
      .map(({ first, second, reason }) => ({ first: shown(first), second: shown(second), reason })),
    units: units.slice(0, SHOWN),
    more: Math.max(0, people.length - SHOWN) + Math.max(0, units.length - SHOWN),
  }
}
