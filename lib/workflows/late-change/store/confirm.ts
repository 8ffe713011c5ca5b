import { closedOf } from "@/lib/core/events/queries/closed"
import type { UserActor } from "@/lib/kernel/actor"
import type { Locale } from "@/lib/kernel/locale"
import { officeLocale } from "@/lib/kernel/office-profile"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { publish } from "@/lib/workflows/publishing/store/publish"
import { watchArrangements } from "@/lib/workflows/publishing/store/watch-arrangements"
import { workOut } from "../queries/work-out"
import { isToPerson } from "../rules/suppose"
import type { ConfirmChange } from "../schema"
import { applyConsequences } from "./apply"
import { blockersAt, changeTransaction, proposeChanges } from "./propose"
import { writeDays } from "./write-days"
import { NOTHING, writePeople } from "./write-people"
import { writePlaces } from "./write-places"

export type Confirmed = { eventId: string; changeId: string; versionId: string | null }

/**
 * Does everything a late change needs, in one transaction: leave or the newcomer, times and rooms, the seats of all meetings,
 * the answers of the nouns, the record, and the proposal of what has changed. Works it out again under the event's lock
 * and refuses `change_looks_different` when it is not what the user saw. Other refusals are those of the stores that it calls, and
 * `change_not_ready` with its causes in `locale`. Only for those who run the event.
 */
export async function confirmChange(
  actor: UserActor,
  input: ConfirmChange,
  now: Date,
  locale: Locale = officeLocale(),
): Promise<Outcome<Confirmed>> {
  return changeTransaction<Confirmed>(actor, input.eventId, async (tx, opened) => {
    const { event } = opened
    if (input.ahead !== "" && !event.settings.checkAfterwards) return refuse({ code: "check_comes_first" })
    if ((await closedOf(event.id, tx)).isAdjourned) return refuse({ code: "meeting_closed", title: event.title })
    const worked = await workOut(event, input, now, null, tx, opened.read)
    if (!worked) return refuse({ code: "nothing_known" })
    if (worked.shown !== input.shown) return refuse({ code: "change_looks_different" })
    const { happened } = input
    const mended = worked.standingLeaveId === null ? worked.lines.halls : worked.lines.meetings
    const hadBlockers = await blockersAt(tx, opened, mended)
    const isLeaving = happened.what === "leave" || happened.what === "substitute"
    const watched = {
      state: worked.before,
      answers: [...worked.beforeSeats, ...worked.afterSeats],
      absentee: isLeaving ? { id: worked.subject.id, isLeaving } : undefined,
    }
    const differences = await watchArrangements({ tx, actor, event, now }, watched)
    const people = isToPerson(happened) ? await writePeople(tx, actor, opened, happened, worked, now) : accept(NOTHING)
    if (!people.ok) return people
    const days = await writeDays({ tx, actor, event, now }, worked.days)
    if (!days.ok) return days
    const changed = worked.days ? { ...event, endsOn: worked.days.is } : event
    const places = await writePlaces(tx, actor, event.id, worked)
    if (!places.ok) return places
    const { newcomerId } = people.value
    // A request that names no other approver is approved by the user.
    const cause =
      worked.request && "approvedBy" in happened
        ? { ...happened, approvedBy: happened.approvedBy || actor.name }
        : happened
    const written = { cause, people: people.value, differences, hadBlockers }
    const applied = await applyConsequences({ tx, actor, event: changed, now }, worked, written)
    if (!applied.ok) return applied
    const changeId = applied.value
    // Leave changes the list only through a substitute.
    const hasSubstitute =
      newcomerId !== null || worked.before.participants.some(({ standsForId }) => standsForId === worked.subject.id)
    const hasSameRoster = happened.what === "leave" && !hasSubstitute
    const proposal = { changeId, goesOut: true, hasSameRoster, note: input.ahead, locale }
    const proposed = input.publish ? await proposeChanges(tx, actor, opened, proposal, now) : accept(null)
    if (!proposed.ok) return proposed
    if (input.ahead !== "" && proposed.value) await publish(tx, actor, changed, proposed.value, now, null)
    return accept({ eventId: event.id, changeId, versionId: proposed.value })
  })
}
