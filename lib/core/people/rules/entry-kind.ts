import type { Participant } from "../schema"

type Entry = Pick<Participant, "entryKind">

/** A place that a unit holds until it gives a name. It has a seat and a card, but is nobody. */
export const isPlaceholder = (entry: Entry): boolean => entry.entryKind === "placeholder"

/** Somebody who is on the event's list only to own tasks. */
export const isTasksOnly = (entry: Entry): boolean => entry.entryKind === "tasksOnly"

/** Somebody who left the list during the event. Rules still get them, for the meetings, meals and costs until then. */
export const hasLeftList = (entry: Entry): boolean => entry.entryKind === "former"

/** Those who have not left the list: whom pickers offer, and whom today's lists, counts and checks are about. */
export const stillListed = <Person extends Entry>(people: readonly Person[]): Person[] =>
  people.filter((person) => !hasLeftList(person))

/** The audit action that records who took a placeholder's place. */
export const NAME_GIVEN = "people.give_name"
