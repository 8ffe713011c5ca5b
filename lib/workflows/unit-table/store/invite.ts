import type { Writing } from "@/lib/core/contracts/change"
import { enlistPersons } from "@/lib/core/directory/store/enlist"
import { groupedPeople } from "@/lib/core/people/queries/participants"
import { patchPeople } from "@/lib/core/people/store/edit"
import { addPlaceholder } from "@/lib/core/people/store/placeholders"
import type { UserActor } from "@/lib/kernel/actor"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { inTable } from "@/lib/workflows/placeholders/queries/places"
import type { ChangeOf } from "@/lib/workflows/placeholders/schema/changes"
import { MOST_PEOPLE } from "@/lib/workflows/small-meetings/schema"
import { enterPerson, takeOff, takesPart } from "@/lib/workflows/small-meetings/store/write-people"

const NO_CONTACT = { name: "", phone: "", email: "" }

async function invitePerson(
  { tx, actor, event }: Writing<UserActor>,
  { person, unit }: ChangeOf<"add">,
  category: "DEPUTY" | "OBSERVER",
): Promise<Outcome<string>> {
  if (!person) return refuse({ code: "no_such_person" })
  const { personId, ...values } = person
  if (!personId) return enterPerson(tx, actor, event.id, { ...values, unit, category })
  const listed = (await groupedPeople(event.id, tx)).find((row) => row.personId === personId)
  if (listed && takesPart(listed)) return refuse({ code: "already_listed", name: listed.name })
  if (listed) {
    const back = await patchPeople(tx, actor, event.id, [listed], { category })
    return back.ok ? accept(listed.id) : back
  }
  const enlisted = await enlistPersons(tx, actor, { eventId: event.id, people: [{ personId, category }] })
  const id = enlisted.ok ? enlisted.value.ids.get(personId) : undefined
  return id ? accept(id) : refuse({ code: "no_such_person" })
}

/** Moves a row and all later ones down the list, and returns the number that this frees. Null if the table has no such row. */
async function makeRoomBefore({ tx, event }: Writing<UserActor>, id: string): Promise<number | null> {
  const next = await tx.participation.findFirst({ where: { ...inTable(event), id }, select: { listNumber: true } })
  if (!next) return null
  const from = { gte: next.listNumber }
  const down = { increment: 1 }
  await tx.participation.updateMany({ where: { eventId: event.id, listNumber: from }, data: { listNumber: down } })
  await tx.participation.updateMany({ where: { eventId: event.id, rank: from }, data: { rank: down } })
  return next.listNumber
}

/** Adds a row to a small meeting's list, and returns its id. A unit's place is added without its name. */
export async function addRow(writing: Writing<UserActor>, change: ChangeOf<"add">): Promise<Outcome<string>> {
  const { tx, actor, event } = writing
  const { _count: count, _max: last } = await tx.participation.aggregate({
    where: inTable(event),
    _count: true,
    _max: { listNumber: true, rank: true },
  })
  if (count >= MOST_PEOPLE) return refuse({ code: "meeting_too_large", most: MOST_PEOPLE })
  const category = change.isObserver ? "OBSERVER" : "DEPUTY"
  const listNumber = (change.beforeId && (await makeRoomBefore(writing, change.beforeId))) || (last.listNumber ?? 0) + 1
  if (!change.byName) {
    if (change.unit === "") return refuse({ code: "no_such_unit" })
    const request = { unit: change.unit, post: change.askedFor, contact: NO_CONTACT }
    return accept(await addPlaceholder(tx, actor, request, { eventId: event.id, category, listNumber }))
  }
  const invited = await invitePerson(writing, change, category)
  if (invited.ok)
    await tx.participation.update({ where: { id: invited.value }, data: { listNumber, rank: listNumber } })
  return invited
}

/** Takes rows off a small meeting. Refuses its chair, whom the edit form replaces. */
export async function removeRows(
  { tx, actor, event }: Writing<UserActor>,
  ids: readonly string[],
): Promise<Outcome<unknown>> {
  if (ids.length === 0) return accept(null)
  const rows = (await groupedPeople(event.id, tx)).filter(({ id }) => ids.includes(id))
  const chair = await tx.meetingScope.findFirst({ where: { participationId: { in: [...ids] }, role: "CHAIR" } })
  if (chair)
    return refuse({ code: "chair_stays", name: rows.find(({ id }) => id === chair.participationId)?.name ?? "" })
  await tx.meetingScope.deleteMany({ where: { participationId: { in: [...ids] } } })
  return takeOff(tx, actor, event.id, rows)
}
