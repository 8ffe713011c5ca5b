import type { z } from "zod"
import { maySeePersonalData } from "@/lib/core/events/policy"
import { eventFor } from "@/lib/core/events/queries/access"
import { eventDays } from "@/lib/core/events/rules/event-days"
import { loadAttendees } from "@/lib/core/guest-list/queries/attendees"
import { loadQuestions } from "@/lib/core/guest-list/queries/questions"
import { namesSessions } from "@/lib/core/guest-list/rules/answers"
import { mayReadPresence } from "@/lib/core/presence/policy"
import type { Caller } from "@/lib/integration/tokens/schema"
import { db } from "@/lib/platform/db"
import type { participantRow } from "../schema/meetings"

type Fields = Pick<
  z.output<typeof participantRow>,
  "reply" | "days" | "choices" | "guestOfPersonId" | "diet" | "accessNeeds" | "answers"
>

/** What the people of an event have answered, by participation id. Meals, needs and free answers need a private token. */
export async function loadAnswerFields({ actor, token }: Caller, eventId: string): Promise<Map<string, Fields>> {
  const access = await eventFor(actor, eventId)
  if (!access) return new Map()
  const isPrivate = token.privateFields && maySeePersonalData(actor, access.membership)
  const people = await loadAttendees(db(), eventId)
  const questions = new Map((await loadQuestions(db(), eventId)).map((question) => [question.id, question]))
  const needs = isPrivate
    ? await db().participation.findMany({ where: { eventId }, select: { id: true, diet: true, accessNeeds: true } })
    : []
  const needsOf = new Map(needs.map(({ id, ...own }) => [id, own]))
  const personIds = new Map(people.map(({ id, personId }) => [id, personId]))
  const days = eventDays(access.event).map(({ iso }) => iso)
  return new Map(
    people.map(({ id, reply, absentDays, guestOfId, answers }) => {
      const given = answers.flatMap(({ questionId, value, isWaiting }) => {
        const question = questions.get(questionId)
        return question
          ? {
              about: { questionId, question: question.label },
              isSignUp: namesSessions(question),
              option: question.options.find((option) => option.id === value),
              value,
              isWaiting,
            }
          : []
      })
      const others = given
        .filter(({ isSignUp }) => !isSignUp)
        .map(({ about, option, value }) => ({ ...about, answer: option?.label ?? value }))
      const fields: Fields = {
        ...(mayReadPresence(actor) && { reply }),
        days: days.filter((day) => !absentDays.includes(day)),
        choices: given.flatMap(({ about, option, isWaiting }) =>
          option?.sessions.length
            ? {
                ...about,
                option: option.label,
                meetingIds: option.sessions.map((session) => session.id),
                waiting: isWaiting,
              }
            : [],
        ),
        guestOfPersonId: personIds.get(guestOfId ?? "") ?? null,
        ...(isPrivate && { ...needsOf.get(id), answers: others }),
      }
      return [id, fields]
    }),
  )
}
