import { openDraft } from "@/lib/core/events/store/draft"
import { type ChangedSince, laterEntry } from "@/lib/core/undo-steps/queries/later"
import { referringTables } from "@/lib/core/undo-steps/store/remove-rows"
import type { StoredStep, Turn } from "@/lib/core/undo-steps/store/turn"
import type { Actor } from "@/lib/kernel/actor"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { isSame } from "@/lib/kernel/same"
import type { Tx } from "@/lib/platform/db"
import { type GroupedPerson, groupedPeople } from "../queries/participants"
import { stillListed } from "../rules/entry-kind"
import { participantPatch } from "../schema"
import { type PersonChange, peopleStep, type SentValues } from "../schema/step"
import { bringBack } from "./bring-back"
import { type EditRefusal, patchPeople, twinOf } from "./edit"
import { sentValue } from "./keep"
import { readKeptValues, writeKeptColumns } from "./kept-columns"
import { removeParticipants } from "./remove"

type TurnPeopleRefusal = EditRefusal | ChangedSince | { readonly code: "person_in_use"; readonly name: string }
type Turned = Outcome<null, TurnPeopleRefusal>

/**
 * Takes a recorded change of people back, or makes it again: all of them or nobody. Refuses `changed_since` when a value is no
 * longer as the change left it, `person_in_use` instead of taking back a newcomer whom something refers to by now, and what
 * editing refuses.
 */
export const turn: Turn = async (tx, actor, step, redo, zone) => {
  const done = await turnPeople(tx, actor, step, redo)
  if (done.ok) return accept({})
  const { refusal } = done
  return refuse(refusal.code === "changed_since" ? await laterEntry(refusal, step, zone, tx) : refusal)
}

async function turnPeople(
  tx: Tx,
  actor: Actor,
  { eventId, data, removed }: StoredStep,
  redo: boolean,
): Promise<Turned> {
  const opened = await openDraft(tx, actor, eventId, "people")
  if (!opened.ok) return opened
  const action = redo ? "people.redo" : "people.undo"
  const changes = peopleStep.open(data).people.map(({ before, after, ...person }) => ({
    ...person,
    before: redo ? before : after,
    after: redo ? after : before,
  }))
  const ids = changes.map(({ id }) => id)
  const listed = stillListed(await groupedPeople(eventId, tx, ids))
  const people = new Map(listed.map((person) => [person.id, person]))
  const ofColumns = changes.find(({ id, after }) => people.has(id) && readKeptValues(after).length > 0)
  if (ofColumns) {
    const { id, name, before, after } = ofColumns
    const written = await writeKeptColumns(tx, actor, { eventId, id }, readKeptValues(after), action)
    return isSame(written?.before ?? null, before) ? accept(null) : refuse({ code: "changed_since", id, title: name })
  }
  for (const change of changes) {
    const stray = strayed(change, people.get(change.id))
    if (stray) return refuse(stray)
  }
  const back = changes.filter(({ before }) => before === null)
  if (back.length > 0) return bringBack(tx, actor, eventId, back, removed, action)
  if (changes.every(({ after }) => after === null)) {
    const used = changes.find(({ id }) => people.has(id))
    if (used && !redo && (await referringTables(tx, "Participation", ids)).some((table) => table !== "AnswerOrigin"))
      return refuse({ code: "person_in_use", name: used.name })
    const gone = await removeParticipants(tx, actor, { eventId, ids, isUndo: !redo }, action)
    return gone.ok ? accept(null) : gone
  }
  return patchAlike(tx, actor, eventId, changes, people, action)
}

/** Why the change cannot be made to this person; null when it can. */
function strayed({ id, name, before }: PersonChange, person: GroupedPerson | undefined): TurnPeopleRefusal | null {
  if (before === null) return person ? { code: "already_listed", name } : null
  if (!person) return { code: "no_such_person" }
  const same = Object.entries(before).every(([field, value]) => sentValue(person, field) === value)
  return same ? null : { code: "changed_since", id, title: person.name }
}

/** Those who get the same values are written together. */
async function patchAlike(
  tx: Tx,
  actor: Actor,
  eventId: string,
  changes: readonly PersonChange[],
  people: ReadonlyMap<string, GroupedPerson>,
  action: string,
): Promise<Turned> {
  const alike = new Map<string, { values: SentValues; group: GroupedPerson[] }>()
  for (const { id, after } of changes) {
    const person = people.get(id)
    const key = JSON.stringify(after)
    const known = alike.get(key) ?? { values: after ?? {}, group: [] }
    alike.set(key, known)
    if (person) known.group.push(person)
  }
  for (const { values, group } of alike.values()) {
    const patch = participantPatch.parse(values)
    const [first] = group
    if (first && group.length === 1 && (await twinOf(tx, eventId, first, patch)))
      return refuse({ code: "already_listed", name: patch.name ?? first.name })
    const written = await patchPeople(tx, actor, eventId, group, patch, action)
    if (!written.ok) return written
  }
  return accept(null)
}
