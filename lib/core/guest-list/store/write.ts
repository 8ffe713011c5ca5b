import { type AuditRecord, writeAudits } from "@/lib/core/audit/store"
import type { Writing } from "@/lib/core/contracts/change"
import { eventDays } from "@/lib/core/events/rules/event-days"
import { loadEnteredAnswers } from "@/lib/core/people/queries/origins"
import { storedDiet } from "@/lib/core/people/rules/needs"
import type { AnswerSource } from "@/lib/core/people/schema/origins"
import { inParts } from "@/lib/core/people/store/in-parts"
import { recordOrigins, sourceOf } from "@/lib/core/people/store/origins"
import type { AnswerRefusal } from "@/lib/core/presence/rules/answer"
import { isLinkHolder } from "@/lib/kernel/actor"
import { groupedBy } from "@/lib/kernel/grouped"
import { officeLocale } from "@/lib/kernel/office-profile"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { wordsFor } from "@/lib/platform/messages"
import { loadAttendees } from "../queries/attendees"
import { loadQuestions, loadReplyForm } from "../queries/questions"
import { areSame, checkAnswers, followHost, valuesOf, withoutDroppedDays } from "../rules/answers"
import { nameGiven, ownReplyAfter } from "../rules/guests"
import { listGivenAnswers, withoutSideEffects } from "../rules/origins"
import { daysText, valuesText } from "../rules/words"
import {
  type AnswerChange,
  type AnswersRefusal,
  GUEST_LIST_LIMITS,
  type Question,
  type Wanted,
  type WantedGuest,
} from "../schema"
import { writeChoices } from "./choices"
import { followReplies, writeParties } from "./guests"
import { settlePlaces } from "./places"
import { writeReplies } from "./reply"
import { tellAdmitted } from "./tell"

export type WriteRefusal = AnswersRefusal | AnswerRefusal

type Context = {
  readonly questions: readonly Question[]
  readonly days: readonly string[]
  readonly source: AnswerSource | null
}

function findFault({ before, wanted, party }: AnswerChange, { questions, days }: Context): AnswersRefusal | null {
  const { guests = [], absentDays = [], answers = {} } = wanted
  if (absentDays.some((day) => !days.includes(day))) return { code: "no_such_day" }
  if (guests.length > 0 && before.guestOfId) return { code: "guest_brings_guest" }
  if (guests.length > GUEST_LIST_LIMITS.guests) return { code: "party_too_large" }
  const ids = guests.flatMap(({ id }) => id ?? [])
  if (new Set(ids).size < ids.length || ids.some((id) => party.every((guest) => guest.id !== id)))
    return { code: "no_such_person" }
  return (
    [answers, ...guests.map((guest) => guest.answers ?? {})].map((own) => checkAnswers(own, questions)).find(Boolean) ??
    null
  )
}

async function writeGuestDiet({ tx, now }: Writing, id: string, diet: string, { source }: Context): Promise<void> {
  const { count } = await tx.participation.updateMany({ where: { id, diet: { not: diet } }, data: { diet } })
  if (count > 0 || diet !== "") await recordOrigins(tx, [{ id, key: "diet" }], source, now)
}

/** Writes who the guests are, and returns what changes for each of them. */
async function changesOfGuests(
  writing: Writing,
  changes: readonly AnswerChange[],
  context: Context,
): Promise<AnswerChange[]> {
  const parties = changes
    .map((change) => {
      const known: WantedGuest[] = change.party.map((guest) => ({ id: guest.id, name: nameGiven(guest) }))
      return { change, host: change.before, before: change.party, wanted: change.wanted.guests ?? known }
    })
    .filter(({ before, wanted }) => before.length + wanted.length > 0)
  if (parties.length === 0) return []
  const { tx, event } = writing
  const ids = await writeParties(writing, parties)
  const { guestsAtId } = await loadReplyForm(tx, event.id)
  const stored = new Map((await loadAttendees(tx, event.id, ids.flat())).map((guest) => [guest.id, guest]))
  const own = new Set(changes.map(({ before }) => before.id))
  const found: AnswerChange[] = []
  for (const [at, { change, wanted }] of parties.entries())
    for (const [nth, guest] of wanted.entries()) {
      const before = stored.get(ids[at]?.[nth] ?? "")
      if (!before || own.has(before.id)) continue
      const { absentDays, answers } = followHost(change, guest.id ? before : undefined, { ...context, guestsAtId })
      const reply = guest.id ? ownReplyAfter(before, guest.reply) : undefined
      found.push({
        before,
        party: [],
        stated: { answers: guest.answers },
        wanted: { id: before.id, reply, absentDays, answers: { ...answers, ...guest.answers } },
      })
      if (guest.diet !== undefined) await writeGuestDiet(writing, before.id, storedDiet(guest.diet), context)
    }
  return found
}

async function writeDays({ tx }: Writing, changes: readonly AnswerChange[]): Promise<void> {
  const differing = changes.filter(
    ({ before, wanted }) => wanted.absentDays && !areSame(before.absentDays, wanted.absentDays),
  )
  for (const same of groupedBy(differing, ({ wanted }) => wanted.absentDays?.toSorted().join()).values())
    await tx.participation.updateMany({
      where: { id: { in: same.map(({ before }) => before.id) } },
      data: { absentDays: same[0]?.wanted.absentDays?.toSorted() },
    })
}

/** Each person's differences in the office's words. Nothing for somebody whose answers stay. */
function auditRecords(eventId: string, changes: readonly AnswerChange[], { questions, days }: Context): AuditRecord[] {
  const locale = officeLocale()
  const t = wordsFor(locale, "guestList")
  const partyText = (names: readonly string[]): string => names.map((name) => name || "+1").join("; ")
  return changes.flatMap(({ before, wanted, party }) => {
    const { reply, absentDays, guests, answers = {} } = wanted
    const lines = [
      reply && [t("columns.reply"), t(`reply.${before.reply}`), t(`reply.${reply}`)],
      absentDays && [
        t("columns.days"),
        ...[before.absentDays, absentDays].map((own) => daysText(own, days, { t, locale })),
      ],
      guests && [t("columns.guests"), partyText(party.map(nameGiven)), partyText(guests.map(({ name }) => name))],
      ...questions.map((question) => {
        const values = answers[question.id]
        return (
          values && [
            question.label,
            ...[valuesOf(before, question.id), values].map((own) => valuesText(question, own.toSorted(), t)),
          ]
        )
      }),
    ].flatMap((line) => (line && line[1] !== line[2] ? [line] : []))
    const side = (at: number) => ({ answers: Object.fromEntries(lines.map((line) => [line[0], line[at]])) })
    const subject = { kind: "participation", id: before.id, title: before.name }
    return lines.length > 0 ? { eventId, action: "people.answer", subject, before: side(1), after: side(2) } : []
  })
}

/**
 * The one writer of replies, days, answers and guests: for the table, an import and an attendee's own form. Returns how many people's
 * answers differ. `source`: who gives them. The caller has checked permissions, locked the event and raised its revision.
 */
export async function writeAnswers(
  writing: Writing,
  all: readonly Wanted[],
  source = sourceOf(writing.actor),
): Promise<Outcome<{ changed: number }, WriteRefusal>> {
  const { tx, actor, event, now } = writing
  const context = { questions: await loadQuestions(tx, event.id), days: eventDays(event).map(({ iso }) => iso), source }
  const people = await loadAttendees(
    tx,
    event.id,
    all.map(({ id }) => id),
  )
  const known = new Map(people.map((person) => [person.id, person]))
  const parties = groupedBy(people, ({ guestOfId }) => guestOfId)
  const own: AnswerChange[] = []
  for (const wanted of all) {
    const before = known.get(wanted.id)
    if (!before) return refuse({ code: "no_such_person" })
    // A guest who has a substitute stays on the list, although the host's form leaves them out.
    const party = (parties.get(before.id) ?? []).filter(
      ({ id, reply }) => reply !== "REPLACED" || wanted.guests?.some((guest) => guest.id === id),
    )
    const change = { before, wanted, party, stated: wanted }
    const fault = findFault(change, context)
    if (fault) return refuse(fault)
    own.push({ ...change, wanted: withoutDroppedDays(wanted, before, context.questions, context.days.length) })
  }
  const ofGuests = groupedBy(await changesOfGuests(writing, own, context), ({ before }) => before.guestOfId)
  const entered = source === "FILE" ? await loadEnteredAnswers(tx, event.id) : new Map()
  const changes = own
    .flatMap((change) => [change, ...(ofGuests.get(change.before.id) ?? [])])
    .map((change) => ({ ...change, wanted: withoutSideEffects(change.wanted, change.stated, entered) }))
  const ownIds = new Set(all.map(({ id }) => id))
  await writeDays(writing, changes)
  const chosen = await writeChoices(writing, changes, context.questions)
  // A guest's reply becomes their own even where it equals the one that they had from their host.
  const replies = changes.flatMap(({ before, wanted: { reply, isNew } }) =>
    reply && (reply !== before.reply || !ownIds.has(before.id)) ? { before, reply, isNew } : [],
  )
  const replied = await writeReplies(writing, replies)
  if (!replied.ok) return replied
  const given = changes.flatMap((change) => listGivenAnswers(change, source !== "FILE"))
  await recordOrigins(tx, given, source, now)
  const admitted = replies.filter(({ before, reply }) => before.reply === "WAITING" && reply === "COMING")
  if (!isLinkHolder(actor))
    await tellAdmitted(
      writing,
      admitted.map(({ before }) => before.id),
    )
  const hostIds = own
    .filter(({ before, wanted }) => wanted.reply !== undefined || ofGuests.has(before.id))
    .map(({ before }) => before.id)
  const following = ofGuests.size > 0 ? await followReplies(tx, hostIds, now) : []
  await settlePlaces(tx, { ...chosen, participationIds: [...replies.map(({ before }) => before.id), ...following] })
  // An import has its own entry, which counts the people whom it adds.
  const added = new Set(all.filter(({ isNew }) => isNew).map(({ id }) => id))
  const logged = changes.filter(({ before }) => !added.has(before.id) && !added.has(before.guestOfId ?? ""))
  const records = auditRecords(event.id, logged, context)
  for (const part of inParts(records)) await writeAudits(tx, actor, part)
  return accept({ changed: records.length })
}
