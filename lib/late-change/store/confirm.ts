import { writeAudit } from "@/lib/audit/store"
import type { DraftRefusal } from "@/lib/events/store/draft"
import { actorId, type UserActor } from "@/lib/kernel/actor"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import type { ProposeRefusal } from "@/lib/publishing/store/propose"
import { publish } from "@/lib/publishing/store/publish"
import { keptPlansFormat } from "@/lib/seating/schema/kept-plan"
import { workOut } from "../queries/work-out"
import { recordOf } from "../rules/record"
import { isToPerson } from "../rules/suppose"
import type { ConfirmChange } from "../schema"
import { recordFormat } from "../schema/record"
import { raiseCardTasks } from "./card-tasks"
import { changeTransaction, proposeChanges } from "./propose"
import { NOTHING, type PeopleRefusal, writePeople } from "./write-people"
import { type PlacesRefusal, writePlaces } from "./write-places"
import { writeSeats } from "./write-seats"

export type ConfirmRefusal =
  | DraftRefusal
  | PeopleRefusal
  | PlacesRefusal
  | ProposeRefusal
  | { readonly code: "change_looks_different" }
  | { readonly code: "check_comes_first" }

export type Confirmed = { eventId: string; changeId: string; versionId: string | null }

/**
 * Does everything a late change needs, in one transaction: leave or the newcomer, times and rooms, the seats of all meetings,
 * who chairs instead, tasks for the cards, the record, and the proposal of what has changed. Works it out again under the event's lock
 * and refuses `change_looks_different` when it is not what the user saw. Only for those who run the event.
 */
export async function confirmChange(
  actor: UserActor,
  ask: ConfirmChange,
  now: Date,
): Promise<Outcome<Confirmed, ConfirmRefusal>> {
  return changeTransaction<Confirmed, ConfirmRefusal>(actor, ask.eventId, async (tx, opened) => {
    const { event } = opened
    if (ask.ahead !== "" && !event.settings.checkAfterwards) return refuse({ code: "check_comes_first" })
    const worked = await workOut(event, ask, now, null, tx, opened.read)
    if (!worked) return refuse({ code: "nothing_known" })
    if (worked.shown !== ask.shown) return refuse({ code: "change_looks_different" })
    const { happened } = ask
    const people = isToPerson(happened) ? await writePeople(tx, actor, opened, happened, worked, now) : accept(NOTHING)
    if (!people.ok) return people
    const places = await writePlaces(tx, actor, event, happened, worked, now)
    if (!places.ok) return places
    const seats = await writeSeats(tx, actor, event.id, worked, people.value.newcomerId)
    if (!seats.ok) return seats
    const tasks = ask.cardTasks ? await raiseCardTasks(tx, actor, event, worked) : []
    const { closureId, before: plansBefore } = places.value
    const record = recordOf(happened, worked, { ...people.value, tasks, closureId })
    const change = await tx.lateChange.create({
      data: {
        eventId: event.id,
        subjectName: worked.subject.name,
        record: recordFormat.freeze(record),
        before: plansBefore.length === 0 ? undefined : keptPlansFormat.freeze({ plans: [...plansBefore] }),
        at: now,
        byId: actorId(actor),
        byName: actor.name,
      },
      select: { id: true },
    })
    await writeAudit(tx, actor, {
      eventId: event.id,
      action: "change.confirm",
      subject: { kind: "change", id: change.id, title: worked.subject.name },
      after: { what: happened.what, meetings: worked.meetings.map(({ title }) => title) },
    })
    const proposal = { changeId: change.id, goesOut: true, note: ask.ahead }
    const proposed = ask.publish ? await proposeChanges(tx, actor, opened, proposal, now) : accept(null)
    if (!proposed.ok) return proposed
    if (ask.ahead !== "" && proposed.value) await publish(tx, actor, event, proposed.value, now, null)
    return accept({ eventId: event.id, changeId: change.id, versionId: proposed.value })
  })
}
