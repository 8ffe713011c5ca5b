import type { EventState, Writing } from "@/lib/core/contracts/change"
import type { EventAccess } from "@/lib/core/events/queries/access"
import { eventTraits } from "@/lib/core/events/rules/assembly"
import { indexRoster } from "@/lib/core/meetings/rules/roster-index"
import { readRequestedPlaces } from "@/lib/core/people/queries/placeholders"
import { hasLeftList } from "@/lib/core/people/rules/entry-kind"
import { isDeputyHead, isHead } from "@/lib/core/people/rules/heads"
import { isUnitClass } from "@/lib/core/people/rules/import/placeholder-text"
import type { Participant } from "@/lib/core/people/schema"
import { BLANK_PERSON } from "@/lib/core/people/schema/fields"
import { addParticipant, patchParticipant } from "@/lib/core/people/store/edit"
import { setRanks } from "@/lib/core/people/store/ranks"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { changedRanks } from "@/lib/seating/rules/change/ranks"
import { stateOf } from "../queries/work-out"
import type { Facts } from "../rules/record"
import { meetingsOf, touchedOf } from "../rules/touched"
import type { ToPerson } from "../schema"
import type { ChangeRecord } from "../schema/record"
import { writeAbsence } from "./write-absence"

type Editing = Writing & EventAccess

/** Inserts somebody at a rank, and returns the ranks that this has changed as they were. */
async function writeRank(
  editing: Editing,
  participants: readonly Participant[],
  participationId: string,
  rank: number,
): Promise<Outcome<ChangeRecord["ranks"]>> {
  const ranks = changedRanks(participants, [{ participationId, rank }])
  const stored = await setRanks(editing.tx, editing.actor, editing, ranks)
  if (!stored.ok) return stored
  return accept(
    participants.filter(({ id }) => ranks.has(id)).map((old) => ({ participationId: old.id, rank: old.rank })),
  )
}

const meetingsFor = ({ now }: Writing, { meetings, participants }: EventState, id: string): Facts["meetings"] =>
  meetingsOf(id, meetings, indexRoster(participants), null, now).map(touchedOf)

async function writeNewcomer(
  editing: Editing,
  { participants }: EventState,
  { what, rank, sex, diet, accessNeeds, details, ...own }: Extract<ToPerson, { what: "joins" }>,
): Promise<Outcome<Facts>> {
  const { tx, actor, event } = editing
  const places = readRequestedPlaces(event, { ...own, unit: details?.unit ?? "" })
  if (places && isUnitClass(places.unit)) return refuse({ code: "one_unit_at_a_time" })
  const last = participants.reduce((highest, person) => Math.max(highest, person.listNumber), 0)
  const added = await addParticipant(tx, actor, {
    ...BLANK_PERSON,
    ...details,
    ...own,
    ...(sex && { sex }),
    ...(diet !== undefined && { diet }),
    ...(accessNeeds !== undefined && { accessNeeds }),
    rank: null,
    // The numbers of a congress are those of its published list.
    listNumber: details?.listNumber || (eventTraits(event).followsCongressRules ? 0 : Math.min(last + 1, 99_999)),
    eventId: event.id,
  })
  if (!added.ok) return added
  const { id, furtherIds } = added.value
  const { state } = await stateOf(event, tx)
  const ranks = rank === null ? accept([]) : await writeRank(editing, state.participants, id, rank)
  if (!ranks.ok) return ranks
  return accept({
    what,
    subject: { id, name: places?.unit ?? own.name },
    newcomer: { id, name: own.name },
    ...(furtherIds && { furtherIds }),
    ranks: ranks.value.filter(({ participationId }) => participationId !== id),
    meetings: meetingsFor(editing, state, id),
  })
}

/** Writes who does not come, who joins, the new ranks, or another delegation, name or post. */
export async function writePeople(editing: Editing, state: EventState, happened: ToPerson): Promise<Outcome<Facts>> {
  if (happened.what === "joins") return writeNewcomer(editing, state, happened)
  const { tx, actor, event } = editing
  const person = state.participants.find(({ id }) => id === happened.who)
  if (!person || hasLeftList(person)) return refuse({ code: "nothing_known" })
  const { id, name, post, duty, groupRole } = person
  if ("scope" in happened) return writeAbsence(editing, state, happened, { id, name })
  const facts = { what: happened.what, subject: { id, name }, meetings: meetingsFor(editing, state, id) }
  if (happened.what === "rank") {
    const ranks = await writeRank(editing, state.participants, id, happened.rank)
    return ranks.ok ? accept({ ...facts, ranks: ranks.value }) : ranks
  }
  if (happened.what === "details") {
    const patch = { name: happened.name || name, post: happened.post || post }
    if (patch.name === name && patch.post === post) return refuse({ code: "nothing_differs" })
    const changed = await patchParticipant(tx, actor, { eventId: event.id, id, patch })
    return changed.ok ? accept({ ...facts, subject: { id, name: patch.name }, details: { name, post } }) : changed
  }
  const { groupId } = happened
  if (groupId === person.groupId) return refuse({ code: "nothing_differs" })
  // Whoever led their delegation does not lead the new one.
  const patch = { groupId, duty: isHead(person) || isDeputyHead(person) ? "" : duty, groupRole: null }
  const changed = await patchParticipant(tx, actor, { eventId: event.id, id, patch })
  const group = { groupId: person.groupId ?? "", duty, groupRole }
  return changed.ok ? accept({ ...facts, group, newGroupId: groupId }) : changed
}
