import { writeAudit } from "@/lib/core/audit/store"
import type { Writing } from "@/lib/core/contracts/change"
import { ledgerTransaction } from "@/lib/core/holds/store/transaction"
import { withOption } from "@/lib/core/meetings/rules/attendees"
import type { MeetingRefusal } from "@/lib/core/meetings/schema"
import { writeAttendeesIn } from "@/lib/core/meetings/store/attendees"
import { IMPORT_STEPS } from "@/lib/core/people/store/steps"
import { keepStep } from "@/lib/core/undo-steps/store/keep-step"
import type { Actor } from "@/lib/kernel/actor"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { isSame } from "@/lib/kernel/same"
import { newId } from "@/lib/platform/new-id"
import { loadQuestions } from "../queries/questions"
import { areSame } from "../rules/answers"
import { GUEST_LIST_LIMITS, mayNameSessions, NO, type Question, type QuestionInput, YES } from "../schema"
import { type OpenRefusal, openGuestList } from "./open"
import { settlePlaces } from "./places"

type QuestionRefusal =
  | OpenRefusal
  | MeetingRefusal
  | { readonly code: "no_such_question" | "question_needs_options" | "question_twice" }
  | { readonly code: "too_many_questions"; readonly most: number }
type Saved = Outcome<{ id: string }, QuestionRefusal>

/** Deleting loses answers, so it can be undone. */
const DELETING_STEPS = {
  ...IMPORT_STEPS,
  only: ["Question", "QuestionOption", "QuestionAnswer", "AnswerOrigin", "ReplyForm"],
}

/** Gives the sessions of each option, by its id, the people who choose it, and takes those from the others. */
async function linkSessions(
  { tx, actor, event }: Writing,
  links: ReadonlyMap<string, readonly string[]>,
): Promise<Outcome<unknown, MeetingRefusal>> {
  const ids = [...new Set([...links.values()].flat())]
  if ((await tx.meeting.count({ where: { eventId: event.id, id: { in: ids } } })) < ids.length)
    return refuse({ code: "no_such_meeting" })
  return writeAttendeesIn(tx, actor, event.id, ({ meetings }, roster) =>
    meetings.flatMap((meeting) => {
      let next = meeting
      for (const [optionId, meetingIds] of links) {
        const item = meeting.scopes.find((scope) => scope.optionId === optionId)
        const isRenamed =
          item && !meeting.closed && item.ref !== roster.signUps?.find((own) => own.optionId === optionId)?.label
        if (isRenamed || Boolean(item) !== meetingIds.includes(meeting.id))
          next = withOption(next, optionId, roster, meetingIds.includes(meeting.id))
      }
      return isSame(next, meeting) ? [] : [next]
    }),
  )
}

function optionsOf({ kind, options }: QuestionInput, before?: Question): QuestionInput["options"] {
  if (kind === "TEXT") return []
  if (kind !== "YES_NO")
    return options.map((option) => (mayNameSessions(kind) ? option : { ...option, meetingIds: [] }))
  return [YES, NO].map((label) => ({
    places: null,
    meetingIds: [],
    ...(label === YES && options[0]),
    label,
    id: before?.options.find((option) => option.label === label)?.id ?? null,
  }))
}

const summaryOf = (label: string, isAsked: boolean, options: readonly { label: string; places: number | null }[]) => ({
  title: label,
  isAsked,
  offered: options
    .map((option) => (option.places === null ? option.label : `${option.label} (${option.places})`))
    .join("; "),
})

/** Adds or changes a question. Its kind stays. An option that is left out is deleted with its answers. */
export const saveQuestion = (actor: Actor, input: QuestionInput, now: Date): Promise<Saved> =>
  ledgerTransaction(async (tx): Promise<Saved> => {
    const { eventId, label, isAsked } = input
    const opened = await openGuestList(tx, actor, eventId, now)
    if (!opened.ok) return opened
    const all = await loadQuestions(tx, eventId)
    const before = all.find(({ id }) => id === input.id)
    const kind = before?.kind ?? input.kind
    const given = optionsOf({ ...input, kind }, before)
    const isKnown = (id: string | null): boolean =>
      id === null || Boolean(before?.options.some((option) => option.id === id))
    if ((input.id && !before) || !given.every(({ id }) => isKnown(id))) return refuse({ code: "no_such_question" })
    if (kind !== "TEXT" && given.length === 0) return refuse({ code: "question_needs_options" })
    if (
      all.some((other) => other !== before && other.label === label) ||
      new Set(given.map((option) => option.label)).size < given.length
    )
      return refuse({ code: "question_twice" })
    if (!before && all.length >= GUEST_LIST_LIMITS.questions)
      return refuse({ code: "too_many_questions", most: GUEST_LIST_LIMITS.questions })
    const servedAtId = kind === "MEAL" ? input.servedAtId : null
    if (servedAtId && (await tx.meeting.count({ where: { eventId, id: servedAtId } })) === 0)
      return refuse({ code: "no_such_meeting" })
    const id = before?.id ?? newId()
    await tx.question.upsert({
      where: { id },
      create: { id, eventId, label, kind, isAsked, servedAtId, position: all.length },
      update: { label, isAsked, servedAtId },
    })
    const options = given.map((option) => ({ ...option, id: option.id ?? newId() }))
    for (const [position, option] of options.entries()) {
      const data = { label: option.label, places: option.places, position }
      await tx.questionOption.upsert({
        where: { id: option.id },
        create: { ...data, id: option.id, questionId: id },
        update: data,
      })
    }
    const gone = before?.options.filter((option) => options.every((own) => own.id !== option.id)) ?? []
    const links = new Map(
      [
        ...gone.map((option) => [option.id, []] as const),
        ...options.map((option) => [option.id, option.meetingIds] as const),
      ].map(([key, ids]): [string, readonly string[]] => [key, ids]),
    )
    const changesSessions = [...links].some(([optionId, meetingIds]) => {
      const was = before?.options.find((option) => option.id === optionId)
      const isRenamed =
        was && (before?.label !== label || was.label !== options.find((option) => option.id === optionId)?.label)
      return (
        !areSame(was?.sessions.map((session) => session.id) ?? [], meetingIds) || (isRenamed && meetingIds.length > 0)
      )
    })
    const linked = changesSessions ? await linkSessions(opened.value, links) : null
    if (linked && !linked.ok) return linked
    await settlePlaces(tx, { optionIds: options.map((option) => option.id), participationIds: [], newAnswerIds: [] })
    if (gone.length > 0) {
      await keepStep(tx, actor, DELETING_STEPS, eventId)
      await tx.questionOption.deleteMany({ where: { id: { in: gone.map((option) => option.id) } } })
    }
    await writeAudit(tx, actor, {
      eventId,
      action: "people.question",
      subject: { kind: "question", id, title: label },
      before: before && summaryOf(before.label, before.isAsked, before.options),
      after: summaryOf(label, isAsked, options),
    })
    return accept({ id })
  })

/** Deletes a question with its answers. Its sessions become open to all. */
export const deleteQuestion = (
  actor: Actor,
  { eventId, id }: { eventId: string; id: string },
  now: Date,
): Promise<Saved> =>
  ledgerTransaction(async (tx): Promise<Saved> => {
    const opened = await openGuestList(tx, actor, eventId, now)
    if (!opened.ok) return opened
    const question = (await loadQuestions(tx, eventId)).find((known) => known.id === id)
    if (!question) return refuse({ code: "no_such_question" })
    const linked = question.options.filter(({ sessions }) => sessions.length > 0)
    const unlinked =
      linked.length > 0 ? await linkSessions(opened.value, new Map(linked.map((option) => [option.id, []]))) : null
    if (unlinked && !unlinked.ok) return unlinked
    await keepStep(tx, actor, DELETING_STEPS, eventId)
    await tx.question.delete({ where: { id } })
    await writeAudit(tx, actor, {
      eventId,
      action: "people.question_delete",
      subject: { kind: "question", id, title: question.label },
    })
    return accept({ id })
  })
