import { writeAudit } from "@/lib/core/audit/store"
import { assemblyOf } from "@/lib/core/events/rules/assembly"
import { checkEventTerm } from "@/lib/core/events/store/check-term"
import { restrictEventIn } from "@/lib/core/events/store/restrict"
import { ledgerTransaction } from "@/lib/core/holds/store/transaction"
import { cancelMeeting } from "@/lib/core/meetings/store/cancel"
import { delayNewMessages } from "@/lib/core/notices/store/outbox"
import { officeShares } from "@/lib/core/office/queries/settings"
import { groupedPeople } from "@/lib/core/people/queries/participants"
import { keepNoSteps } from "@/lib/core/undo-steps/store/record"
import type { UserActor } from "@/lib/kernel/actor"
import { toMinutes } from "@/lib/kernel/interval"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { pick } from "@/lib/kernel/pick"
import { isSame } from "@/lib/kernel/same"
import { beforeCommit, type Tx } from "@/lib/platform/db"
import { announceMeetingChange } from "@/lib/session/tasks/store/tell"
import { followAtOnce } from "@/lib/workflows/publishing/store/at-once"
import { hasGoneOut } from "../queries/meeting"
import type { CorrectInput } from "../schema"
import { type Announced, announce, NOBODY_TOLD, openMeeting } from "./announce"
import { eventColumns, numberFor, settledPeople } from "./read-form"
import { closeUpAfter } from "./renumber"
import { writeMeeting } from "./write-meeting"
import { takesPart } from "./write-people"

const CONTACT = ["contactName", "contactPhone"] as const

/**
 * Passes a change on to task owners, and to those who have had the notice, or to the checker who has it. Where it cannot go out yet, as when the new
 * room waits for approval, the change is kept and the meeting's page says that people have not been told.
 */
async function passOn(tx: Tx, actor: UserActor, meetingId: string, now: Date): Promise<Outcome<Announced>> {
  const opened = await openMeeting(tx, actor, meetingId)
  if (!opened.ok) return opened
  const { event, meeting } = opened.value
  await announceMeetingChange({ tx, actor, event, now })
  const isOut = await hasGoneOut(event.id, tx)
  if (!isOut || (meeting.endsAt && meeting.endsAt <= now)) return accept(NOBODY_TOLD)
  const announced = await announce(tx, actor, opened.value, now)
  return announced.ok ? announced : accept(NOBODY_TOLD)
}

/** 更正: saves the form of a small meeting again. Seats are touched only when people, chair or room have changed, or with `reseats`. */
export const correctMeeting = (
  actor: UserActor,
  input: CorrectInput & { reseats?: boolean },
  now: Date,
): Promise<Outcome<Announced>> =>
  ledgerTransaction(async (tx): Promise<Outcome<Announced>> => {
    const opened = await openMeeting(tx, actor, input.meetingId)
    if (!opened.ok) return opened
    const { event, meeting: before, bodyId } = opened.value
    if (before.cancelledAt) return refuse({ code: "meeting_called_off" })
    const endDay = input.endDay || input.day
    const hasNewDays = input.day !== event.startsOn || endDay > event.endsOn
    const inTerm = hasNewDays ? await checkEventTerm(tx, event.id, input.day, endDay) : accept(null)
    if (!inTerm.ok) return inTerm
    keepNoSteps(tx)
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
    const number = await numberFor(tx, bodyId, input, eventId)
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
    await followAtOnce({ tx, actor, event: { ...event, startsOn: input.day, endsOn: endDay }, now }, before.id, were)
    const announced = await passOn(tx, actor, before.id, now)
    beforeCommit(tx, async () => {
      await delayNewMessages(tx, eventId, now)
      return accept(null)
    })
    return announced
  })

/** 取消: calls a small meeting off, frees its room, its number and its cars, and tells those who have had the notice. */
export const callOffMeeting = (
  actor: UserActor,
  { meetingId, revision }: { meetingId: string; revision: number },
  now: Date,
): Promise<Outcome<Announced>> =>
  ledgerTransaction(async (tx): Promise<Outcome<Announced>> => {
    const opened = await openMeeting(tx, actor, meetingId)
    if (!opened.ok) return opened
    if (opened.value.meeting.cancelledAt) return accept(NOBODY_TOLD)
    keepNoSteps(tx)
    const cancelled = await cancelMeeting(actor, { eventId: opened.value.event.id, meetingId, revision }, now)
    if (!cancelled.ok) return cancelled
    const { bodyId, meeting } = opened.value
    const closedUp = bodyId ? await closeUpAfter({ tx, actor, bodyId, now }, meeting) : accept(null)
    return closedUp.ok ? passOn(tx, actor, meetingId, now) : closedUp
  })
