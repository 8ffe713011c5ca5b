import type { MadeStep, StepWords } from "@/lib/core/undo-steps/schema"
import { recordUndoStep } from "@/lib/core/undo-steps/store/record"
import type { Actor } from "@/lib/kernel/actor"
import { listed } from "@/lib/kernel/listed"
import { officeLocale } from "@/lib/kernel/office-profile"
import type { Tx } from "@/lib/platform/db"
import type { GroupedPerson } from "../queries/participants"
import type { ParticipantPatch } from "../schema"
import { PARTICIPATION_FIELDS, PERSON_FIELDS } from "../schema/fields"
import { KEPT_PREFIX, type PersonChange, type SentValues } from "../schema/step"

/** The value of a field as it is sent. */
export const sentValue = (person: GroupedPerson, field: string): SentValues[string] =>
  field === "groupId" ? (person.groupId ?? "") : (person[field as keyof GroupedPerson] ?? null)

/** Everything that is entered about a person. */
const wholePerson = (person: GroupedPerson): SentValues =>
  Object.fromEntries(
    [...PERSON_FIELDS, ...PARTICIPATION_FIELDS, "groupId"].map((field) => [field, sentValue(person, field)]),
  )

const changeOf = (
  { id, personId, name }: GroupedPerson,
  before: PersonChange["before"],
  after: PersonChange["after"],
): PersonChange => ({ id, personId, name, before, after })

/** Records how a change of people is taken back. `people`: as they were before. */
export function keepPatch(
  tx: Tx,
  actor: Actor,
  eventId: string,
  people: readonly GroupedPerson[],
  patch: ParticipantPatch,
): Promise<MadeStep> {
  const changes = people.map((person) => {
    const fields = Object.entries(patch).filter(([field, value]) => sentValue(person, field) !== value)
    const before = Object.fromEntries(fields.map(([field]) => [field, sentValue(person, field)]))
    return changeOf(person, before, Object.fromEntries(fields))
  })
  return keepPeople(tx, actor, eventId, people.length === 1 ? "person_changed" : "people_changed", changes)
}

/** The same for new ranks, by participation id. */
export function keepRanks(
  tx: Tx,
  actor: Actor,
  eventId: string,
  people: readonly GroupedPerson[],
  ranks: ReadonlyMap<string, number | null>,
): Promise<MadeStep> {
  const changes = people.map((person) =>
    changeOf(person, { rank: person.rank }, { rank: ranks.get(person.id) ?? null }),
  )
  return keepPeople(tx, actor, eventId, people.length === 1 ? "person_changed" : "people_changed", changes)
}

/** The same for people who came onto the list, or left it. */
export const keepListed = (
  tx: Tx,
  actor: Actor,
  eventId: string,
  people: readonly GroupedPerson[],
  code: "people_added" | "people_removed",
): Promise<MadeStep> =>
  keepPeople(
    tx,
    actor,
    eventId,
    code,
    people.map((person) =>
      code === "people_added"
        ? changeOf(person, null, wholePerson(person))
        : changeOf(person, wholePerson(person), null),
    ),
  )

export function keepPeople(
  tx: Tx,
  actor: Actor,
  eventId: string,
  code: StepWords["code"],
  people: readonly PersonChange[],
): Promise<MadeStep> {
  const parts = ({ before, after }: PersonChange): string[] => (before && after ? Object.keys(after) : [])
  const fields = [
    ...new Set(people.flatMap(parts).map((field) => (field.startsWith(KEPT_PREFIX) ? "keptColumns" : field))),
  ]
  return recordUndoStep(tx, actor, {
    eventId,
    area: "people",
    words: {
      code,
      // Those who are not on the list can be named by nothing else.
      title:
        code === "people_added" || code === "people_removed"
          ? listed(
              people.slice(0, 3).map((person) => person.name),
              officeLocale(),
            )
          : "",
      fields: fields.map((field) => (field === "groupId" ? "groupName" : field)),
      count: people.length,
    },
    who: people,
    touched: people.flatMap((person) => [person.id, ...parts(person).map((field) => `${person.id}.${field}`)]),
    data: { people },
  })
}
