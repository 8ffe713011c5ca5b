import { writeAudit } from "@/lib/core/audit/store"
import { assemblyOf } from "@/lib/core/events/rules/assembly"
import { checkEventTerm } from "@/lib/core/events/store/check-term"
import { restrictEventIn } from "@/lib/core/events/store/restrict"
import { ledgerTransaction } from "@/lib/core/holds/store/transaction"
import { officeShares } from "@/lib/core/office/queries/settings"
import { groupedPeople } from "@/lib/core/people/queries/participants"
import type { UserActor } from "@/lib/kernel/actor"
import { toMinutes } from "@/lib/kernel/interval"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { pick } from "@/lib/kernel/pick"
import { isSame } from "@/lib/kernel/same"
import type { Tx } from "@/lib/platform/db"
import { followAtOnce } from "@/lib/workflows/publishing/store/at-once"
import type { SmallMeeting } from "../queries/meeting"
import type { CorrectInput } from "../schema"
import { type Announced, openMeeting, passOnCorrection } from "./announce"
import { handOnTasks } from "./hand-on-tasks"
import { eventColumns, numberFor, settledPeople } from "./read-form"
import { asUndoStep } from "./record-step"
import { writeMeeting } from "./write-meeting"
import { takesPart } from "./write-people"

const CONTACT = ["contactName", "contactPhone"] as const

/** `followsSeries`: the edit is carried over from another date, so a cancelled meeting takes it too. */
type Correction = CorrectInput & { reseats?: boolean; followsSeries?: boolean }

/** Writes the edit form into a locked meeting. Tells no attendee. */
export async function writeCorrection(
  tx: Tx,
  actor: UserActor,
  { event, meeting: before, bodyId }: SmallMeeting,
  input: Correction,
  now: Date,
): Promise<Outcome<null>> {
  if (before.cancelledAt && !input.followsSeries) return refuse({ code: "meeting_called_off" })
  const endDay = input.endDay || input.day
  const hasNewDays = input.day !== event.startsOn || endDay > event.endsOn
  const inTerm =
    hasNewDays && !before.cancelledAt ? await checkEventTerm(tx, event.id, input.day, endDay) : accept(null)
  if (!inTerm.ok) return inTerm
  const eventId = event.id
  const listed = await groupedPeople(eventId, tx)
  // Whoever has joined since the form was opened stays: only `without` takes people off.
  const personIds = [...new Set([...input.personIds, ...listed.filter(takesPart).map(({ personId }) => personId)])]
  const people = await settledPeople(
    tx,
    actor,
    { ...input, personIds },
    { alsoIds: listed.map(({ personId }) => personId) },
  )
  if (!people.ok) return people
  // A cancelled meeting has given its number away, and gets one when it is restored.
  const number = before.cancelledAt ? accept(undefined) : await numberFor(tx, bodyId, input, eventId)
  if (!number.ok) return number
  const contact = { before: pick(event.settings, CONTACT), after: pick(input, CONTACT) }
  const subject = { kind: "event", id: eventId, title: input.title }
  if (!isSame(contact.before, contact.after))
    await writeAudit(tx, actor, { eventId, action: "event.settings", subject, ...contact })
  const settings = { ...event.settings, ...contact.after }
  await tx.event.update({ where: { id: eventId }, data: { ...eventColumns(input), settings, number: number.value } })
  if (input.restricted !== undefined && (await officeShares(tx))) {
    const restricted = await restrictEventIn(tx, actor, { eventId, restricted: input.restricted })
    if (!restricted.ok) return restricted
  }
  const seen = { ...before, revision: input.revision }
  const written = await writeMeeting(tx, actor, {
    eventId,
    assembly: assemblyOf(event),
    zone: event.zone,
    form: input,
    people: people.value,
    kind: before.kind,
    before: seen,
    reseats: input.reseats,
    now,
  })
  const were = { from: before.startsAt && toMinutes(before.startsAt), to: before.endsAt && toMinutes(before.endsAt) }
  if (!written.ok) return written
  const handed = input.tasksTo ? await handOnTasks(tx, actor, eventId, listed, input.tasksTo, now) : accept(null)
  if (!handed.ok) return handed
  if (before.cancelledAt) return accept(null)
  await followAtOnce({ tx, actor, event: { ...event, startsOn: input.day, endsOn: endDay }, now }, before.id, were)
  return accept(null)
}

/** 更正: saves the form of a small meeting again. Seats are touched only when people, leave, chair or room have changed, or with `reseats`. */
export const correctMeeting = (actor: UserActor, input: Correction, now: Date): Promise<Outcome<Announced>> =>
  ledgerTransaction(async (tx): Promise<Outcome<Announced>> => {
    const opened = await openMeeting(tx, actor, input.meetingId)
    if (!opened.ok) return opened
    const written = await asUndoStep(tx, actor, opened.value, "meeting_changed", () =>
      writeCorrection(tx, actor, opened.value, input, now),
    )
    return written.ok ? passOnCorrection(tx, actor, opened.value.meeting, now) : written
  })
