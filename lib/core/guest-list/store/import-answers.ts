import type { Writing } from "@/lib/core/contracts/change"
import { mayEditArea } from "@/lib/core/events/policy"
import { eventFor } from "@/lib/core/events/queries/access"
import { meetingPlansOf } from "@/lib/core/meetings/queries/plan"
import { sessionsOfOptions } from "@/lib/core/meetings/rules/attendees"
import { writeAttendeesIn } from "@/lib/core/meetings/store/attendees"
import { takePlacesFromProgramme } from "@/lib/core/meetings/store/places"
import { THE_PROGRAM } from "@/lib/kernel/actor"
import { groupedBy } from "@/lib/kernel/grouped"
import { accept, type Outcome } from "@/lib/kernel/outcome"
import { newId } from "@/lib/platform/new-id"
import { loadAttendees } from "../queries/attendees"
import { loadQuestions } from "../queries/questions"
import { matchGuests, nameGiven } from "../rules/guests"
import { idOfRow } from "../rules/import/parties"
import type { AnswerWrites } from "../rules/import/plan"
import type { PartnerChange } from "../rules/partners"
import type { Answers, Wanted } from "../schema"
import { writePartners } from "./partners"
import { writeAnswers } from "./write"

/** Adds the file's new questions and options, and gives each option the session that it names. They stay if the import is undone. */
export async function writeImportedQuestions(
  writing: Writing,
  { questions, guestsAt }: AnswerWrites,
): Promise<Outcome<unknown>> {
  const { tx, actor, event } = writing
  const eventId = event.id
  if (questions.length === 0) return accept(null)
  const known = await loadQuestions(tx, eventId)
  const optionIds = new Set<string>()
  for (const [at, { id = newId(), heading, kind, labels }] of questions.entries()) {
    const before = known.find((question) => question.id === id)
    const isAsked = kind === "MEAL" || /[?？]$/.test(heading)
    if (!before)
      await tx.question.create({
        data: { id, eventId, heading, kind, isAsked, label: heading, position: known.length + at },
      })
    const data = labels
      .filter((label) => !before?.options.some((option) => option.label === label))
      .map((label, nth) => ({ id: newId(), questionId: id, label, position: (before?.options.length ?? 0) + nth }))
    if (data.length > 0) await tx.questionOption.createMany({ data })
    for (const option of data) optionIds.add(option.id)
    if (heading === guestsAt && !before)
      await tx.replyForm.upsert({ where: { eventId }, create: { eventId, guestsAtId: id }, update: { guestsAtId: id } })
  }
  const before = optionIds.size > 0 ? await meetingPlansOf(eventId, tx) : []
  if (before.length === 0) return accept(null)
  // Whoever may import people need not be allowed to edit sessions.
  const access = await eventFor(actor, eventId, tx)
  const by = access && mayEditArea(actor, access.membership, "meetings") ? actor : { ...THE_PROGRAM, name: actor.name }
  const linked = await writeAttendeesIn(tx, by, eventId, ({ meetings }, roster) =>
    sessionsOfOptions(meetings, roster, roster.signUps?.filter(({ optionId }) => optionIds.has(optionId ?? "")) ?? []),
  )
  if (linked.ok && linked.value.meetings > 0)
    await takePlacesFromProgramme(tx, before, await meetingPlansOf(eventId, tx))
  return linked
}

/** `places`: the people of the import, in its order. */
export async function writeImportedAnswers(
  writing: Writing,
  { questions: columns, people, read, links }: AnswerWrites,
  places: readonly { id: string; isNew: boolean }[],
): Promise<Outcome<unknown>> {
  const { tx, event } = writing
  const ids = places.map(({ id }) => id)
  if (read.length > 0)
    await tx.$executeRaw`
      UPDATE "Participation" SET "keptColumns" = (
        SELECT coalesce(jsonb_agg(cell), '[]') FROM jsonb_array_elements("keptColumns") cell WHERE cell->>'heading' <> ALL(${[...read]}::text[]))
      WHERE id = ANY(${ids}::text[]) AND EXISTS (SELECT FROM jsonb_array_elements("keptColumns") cell WHERE cell->>'heading' = ANY(${[...read]}::text[]))`
  const changing = places.flatMap((place, at) => {
    const { reply, absentDays, guests, guestMeals, answers = {} } = people[at] ?? {}
    return reply || absentDays || guests || guestMeals || Object.keys(answers).length > 0
      ? { ...place, reply, absentDays, guests, guestMeals, answers }
      : []
  })
  const questions = changing.length > 0 ? await loadQuestions(tx, event.id) : []
  const questionOf = new Map(
    columns.map(({ id, heading }) => [
      heading,
      questions.find((known) => (id ? known.id === id : known.heading === heading)),
    ]),
  )
  const hostIds = changing
    .filter(({ guests, guestMeals, isNew }) => (guests || guestMeals) && !isNew)
    .map(({ id }) => id)
  const parties = groupedBy(
    hostIds.length > 0 ? await loadAttendees(tx, event.id, hostIds) : [],
    ({ guestOfId }) => guestOfId,
  )
  const byIds = (answers: Answers): Answers =>
    Object.fromEntries(
      Object.entries(answers).flatMap(([heading, labels]) => {
        const question = questionOf.get(heading)
        const storedAs = (label: string): string =>
          question?.options.find((option) => option.label === label)?.id ?? label
        return question ? [[question.id, labels.map(storedAs)] as const] : []
      }),
    )
  const wanted = changing.map(({ guests, guestMeals, answers, ...person }): Wanted => {
    const party = parties.get(person.id) ?? []
    const names = guests ?? (guestMeals && party.map(nameGiven))
    const matched = names && matchGuests(names, party)
    return {
      ...person,
      answers: byIds(answers),
      guests: matched?.map((guest, at) => (guestMeals?.[at] ? { ...guest, answers: byIds(guestMeals[at]) } : guest)),
    }
  })
  const written = wanted.length > 0 ? await writeAnswers(writing, wanted, "FILE") : accept(null)
  for (const [at, { joiningAt }] of people.entries())
    if (joiningAt)
      await tx.participation.updateMany({
        where: { id: { in: joiningAt.flatMap((other) => ids[other] ?? []) } },
        data: { guestOfId: ids[at] },
      })
  const partners = ids.flatMap((id, at): PartnerChange[] => {
    const { partner } = people[at] ?? {}
    return partner ? [{ id, partnerId: ids[partner.at ?? -1] ?? partner.id, formerIds: partner.formerIds }] : []
  })
  const ofRows = new Map(ids.map((id, at) => [idOfRow(at), id]))
  for (const { id, partnerId = "", formerIds } of links)
    partners.push({ id: ofRows.get(id) ?? id, partnerId: ofRows.get(partnerId) ?? partnerId, formerIds })
  const added = new Set(places.filter(({ isNew }) => isNew).map(({ id }) => id))
  if (partners.length > 0) await writePartners(writing, await loadAttendees(tx, event.id), partners, added, "FILE")
  return written
}
