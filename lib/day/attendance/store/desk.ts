import type { z } from "zod"
import { writeAudits } from "@/lib/core/audit/store"
import type { Writing } from "@/lib/core/contracts/change"
import { hasGuestList } from "@/lib/core/events/rules/assembly"
import { eventDays } from "@/lib/core/events/rules/event-days"
import { raiseDraft } from "@/lib/core/events/store/draft"
import { inEventAs } from "@/lib/core/events/store/lock"
import { loadAttendees } from "@/lib/core/guest-list/queries/attendees"
import { countFreePlaces } from "@/lib/core/guest-list/store/event-limit"
import { addNewcomer } from "@/lib/core/guest-list/store/newcomer"
import { writeAnswers } from "@/lib/core/guest-list/store/write"
import { ON_LIST } from "@/lib/core/people/queries/listing"
import { cleanValues } from "@/lib/core/people/rules/clean"
import { type Actor, type DelegateActor, THE_PROGRAM } from "@/lib/kernel/actor"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { dayOf } from "@/lib/kernel/zoned"
import { equalsIgnoringCase } from "@/lib/platform/like"
import { isOnDeskShift, loadUnlistedHolderIds } from "@/lib/session/shifts/queries/desk"
import { mayKeepDoor } from "../policy"
import { staysAway } from "../rules/desk"
import type { deskCheckInInput, helperCheckInInput, walkInInput } from "../schema/desk"
import { seatArrivals } from "./seat-arrivals"

type OnDay = { readonly eventId: string; readonly day: string }

export const atDesk = <T>(
  actor: Actor,
  { eventId, day }: OnDay,
  now: Date,
  work: (writing: Writing) => Promise<Outcome<T>>,
): Promise<Outcome<T>> =>
  inEventAs(actor, eventId, mayKeepDoor, async (tx, event): Promise<Outcome<T>> => {
    if (!hasGuestList(event)) return refuse({ code: "no_guest_list" })
    if (eventDays(event).every(({ iso }) => iso !== day)) return refuse({ code: "no_such_day" })
    return work({ tx, actor, event, now })
  })

async function writeCheckIns(
  { tx, actor, event, now }: Writing,
  day: string,
  ids: readonly string[],
  isHere: boolean,
): Promise<Outcome<null>> {
  const isKnown = [ON_LIST, { id: { in: await loadUnlistedHolderIds(tx, event.id) } }]
  const people = await tx.participation.findMany({
    where: { eventId: event.id, id: { in: [...ids] }, OR: isKnown },
    select: { id: true, person: { select: { name: true } }, deskCheckIns: { where: { day } } },
  })
  if (people.length < new Set(ids).size) return refuse({ code: "no_such_person" })
  const changed = people.filter(({ deskCheckIns }) => deskCheckIns.length > 0 !== isHere)
  if (changed.length === 0) return accept(null)
  if (isHere)
    await tx.deskCheckIn.createMany({ data: changed.map(({ id }) => ({ participationId: id, day, at: now })) })
  else await tx.deskCheckIn.deleteMany({ where: { day, participationId: { in: [...ids] } } })
  await writeAudits(
    tx,
    actor,
    changed.map(({ id, person }) => ({
      eventId: event.id,
      action: isHere ? "desk.check_in" : "desk.take_back",
      subject: { kind: "participation", id, title: person.name },
      after: { checkedInFor: day },
    })),
  )
  return accept(null)
}

/** Whoever has arrived counts as coming, whatever they had replied, and gets a chair. */
async function admitArrivals(writing: Writing, day: string, ids: readonly string[]): Promise<Outcome<null>> {
  const party = await loadAttendees(writing.tx, writing.event.id, ids)
  const arrived = party.filter(({ id, reply }) => ids.includes(id) && ["DECLINED", "WAITING", "NONE"].includes(reply))
  if (arrived.length === 0) return seatArrivals(writing, day, ids)
  const admitted = await writeAnswers(
    writing,
    arrived.map(({ id }) => ({ id, reply: "COMING" })),
  )
  // Guests return with their host, but nobody has said that these are here.
  const away = party.filter(({ id, reply }) => !ids.includes(id) && reply === "DECLINED")
  const kept =
    admitted.ok && away.length > 0
      ? await writeAnswers(
          writing,
          away.map(({ id }) => ({ id, reply: "DECLINED" })),
        )
      : admitted
  return kept.ok ? seatArrivals(writing, day, ids) : kept
}

/** Checks people in for a day, or takes that back. A second check-in keeps the time of the first. */
export const checkInAtDesk = (
  actor: Actor,
  { ids, isHere, ...input }: z.output<typeof deskCheckInInput>,
  now: Date,
): Promise<Outcome<null>> =>
  atDesk(actor, input, now, async (writing) => {
    const written = await writeCheckIns(writing, input.day, ids, isHere)
    return written.ok && isHere ? admitArrivals(writing, input.day, ids) : written
  })

/** Today's desk of somebody whose shift opens it. Their link answers for nobody else, so the program writes in their name. */
export const atHelperDesk = <T>(
  helper: DelegateActor,
  now: Date,
  work: (writing: Writing, day: string) => Promise<Outcome<T>>,
): Promise<Outcome<T>> =>
  inEventAs(THE_PROGRAM, helper.eventId, mayKeepDoor, async (tx, event): Promise<Outcome<T>> => {
    const day = dayOf(now, event.zone)
    const isEventDay = hasGuestList(event) && eventDays(event).some(({ iso }) => iso === day)
    if (!isEventDay || !(await isOnDeskShift(tx, helper, now))) return refuse({ code: "not_allowed" })
    return work({ tx, actor: { ...THE_PROGRAM, name: helper.name }, event, now }, day)
  })

/** `checkInAtDesk` for a helper, who cannot admit anybody who has declined or waits. */
export const checkInAsHelper = (
  helper: DelegateActor,
  { id, isHere }: z.output<typeof helperCheckInInput>,
  now: Date,
): Promise<Outcome<null>> =>
  atHelperDesk(helper, now, async (writing, day): Promise<Outcome<null>> => {
    const person = (await loadAttendees(writing.tx, writing.event.id, [id])).find((attendee) => attendee.id === id)
    if (isHere && person && staysAway(person.reply)) return refuse({ code: "not_allowed" })
    const written = await writeCheckIns({ ...writing, actor: helper }, day, [id], isHere)
    return written.ok && isHere ? admitArrivals(writing, day, [id]) : written
  })

export type WalkIn = { readonly id: string; readonly name: string }

/** Adds somebody to the list for this day, with their choices, and checks them in. Refusals: walk_in_listed, walk_in_beyond_limit. */
export async function writeWalkIn(
  writing: Writing,
  input: Omit<z.output<typeof walkInInput>, "eventId">,
): Promise<Outcome<WalkIn>> {
  const { tx, event } = writing
  const cleaned = cleanValues(input)
  if (!cleaned.ok) return cleaned
  const { name, unit, email, day } = cleaned.value
  const person = { name: equalsIgnoringCase(name), ...(unit && { unit }) }
  if ((await tx.participation.count({ where: { eventId: event.id, person, ...ON_LIST } })) > 0)
    return refuse({ code: "walk_in_listed", name })
  if (!input.isBeyondLimit && (await countFreePlaces(tx, event.id)) <= 0)
    return refuse({ code: "walk_in_beyond_limit" })
  await raiseDraft(tx, event.id)
  const absentDays = eventDays(event).flatMap(({ iso }) => (iso === day ? [] : iso))
  const added = await addNewcomer(
    writing,
    { name, unit, email, phone: "" },
    { reply: "COMING", absentDays, answers: input.answers },
  )
  if (!added.ok) return added
  const written = await writeCheckIns(writing, day, [added.value], true)
  const seated = written.ok ? await seatArrivals(writing, day, [added.value]) : written
  return seated.ok ? accept({ id: added.value, name }) : seated
}
