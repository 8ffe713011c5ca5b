import { routedPeople } from "@/lib/core/channels/queries"
import { hasOpenChannel } from "@/lib/core/channels/rules"
import { mayRunEvent, maySeePersonalData } from "@/lib/core/events/policy"
import { eventFor } from "@/lib/core/events/queries/access"
import { hasGuestList } from "@/lib/core/events/rules/assembly"
import type { EventHead } from "@/lib/core/events/schema"
import { meetingPlansOf } from "@/lib/core/meetings/queries/plan"
import { participantsOf } from "@/lib/core/people/queries/participants"
import { knownSearchKey } from "@/lib/core/people/queries/search-keys"
import { displayNames } from "@/lib/core/people/rules/display-names"
import type { UserActor } from "@/lib/kernel/actor"
import { toMinutes } from "@/lib/kernel/interval"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { db } from "@/lib/platform/db"
import { mayPlanTasks, mayReadTasks } from "@/lib/session/tasks/policy"
import { mayOpenDesk } from "../policy"
import { type FillProposal, proposeFill } from "../rules/fill"
import type { RotaPage, RotaPerson } from "../schema/page"
import { holderIdsOf, loadDraftMeetings, loadOtherStaffIds, loadRotaFacts, loadShifts, onlyHelpingIn } from "./rota"

async function loadPeople(eventId: string, ids: string[], showsContact: boolean): Promise<RotaPerson[]> {
  if (ids.length === 0) return []
  const [people, routed, editable] = await Promise.all([
    participantsOf(eventId, db(), ids),
    routedPeople(db(), eventId, ids),
    db().participation.findMany({ where: { id: { in: ids }, ...onlyHelpingIn(eventId) }, select: { id: true } }),
  ])
  const names = displayNames(people)
  const routes = new Map(routed.people.map((person) => [person.id, person]))
  return people.map(({ id, name, entryKind }) => {
    const { email = "", phone = "", route = [] } = routes.get(id) ?? {}
    return {
      id,
      name: names.get(id) ?? name,
      searchKey: knownSearchKey(name),
      email: showsContact ? email : "",
      phone: showsContact ? phone : "",
      isListed: entryKind === undefined,
      isReached: hasOpenChannel(routed.open, route),
      isEditable: showsContact && editable.some((place) => place.id === id),
    }
  })
}

/** The rota page of an event. Null when the user may not see it. */
export async function rotaFor(
  actor: UserActor,
  eventId: string,
  now: Date,
): Promise<(RotaPage & { event: EventHead }) | null> {
  const access = mayReadTasks(actor) ? await eventFor(actor, eventId) : null
  if (!access) return null
  const { event, membership } = access
  const mayPlan = mayPlanTasks(actor, membership)
  const [facts, rota, plans, problems] = await Promise.all([
    loadRotaFacts(event, db(), now),
    loadShifts(eventId),
    meetingPlansOf(eventId),
    db().problem.findMany({
      where: { eventId, shiftId: { not: null }, answeredAt: null },
      select: { shiftId: true, participationId: true },
    }),
  ])
  const ids = [...new Set([...facts.helperIds, ...holderIdsOf(facts.shifts)])]
  const timed = await loadDraftMeetings(db(), plans)
  const announced = new Map(rota.shifts.map((shift) => [shift.id, shift]))
  return {
    event,
    eventId,
    zone: event.zone,
    startsOn: event.startsOn,
    now: toMinutes(now),
    mayPlan,
    mayOpenDesk: hasGuestList(access.event) && mayOpenDesk(actor, access.membership),
    isSent: rota.isSent,
    allowsSignUp: rota.allowsSignUp,
    facts,
    people: await loadPeople(eventId, ids, mayPlan && maySeePersonalData(actor, membership)),
    problems,
    otherStaff: mayPlan ? (await loadOtherStaffIds(eventId)).length : 0,
    mayRecordAbsence: mayRunEvent(actor, membership),
    unpublished: facts.shifts.flatMap(({ id, from, to, place, cancelled }) => {
      const was = announced.get(id)
      return was && (was.from !== from || was.to !== to || was.place !== place || was.cancelled !== cancelled)
        ? [was]
        : []
    }),
    meetings: plans
      .flatMap(({ id, title }) => {
        const meeting = timed.get(id)
        return meeting ? [{ ...meeting, title }] : []
      })
      .sort((a, b) => a.from - b.from),
  }
}

/** What filling the gaps would do. Refusals: no_such_event, not_allowed. */
export async function fillProposalFor(
  actor: UserActor,
  { eventId }: { eventId: string },
  now: Date,
): Promise<Outcome<FillProposal>> {
  const access = await eventFor(actor, eventId)
  if (!access) return refuse({ code: "no_such_event" })
  if (!mayPlanTasks(actor, access.membership)) return refuse({ code: "not_allowed" })
  return accept(proposeFill(await loadRotaFacts(access.event, db(), now), toMinutes(now)))
}
