import { z } from "zod"
import { calendarDay } from "@/lib/core/events/schema"
import { ANSWER_PARTS, ANSWER_SOURCES } from "@/lib/core/people/schema/origins"
import {
  cascading,
  choice,
  code,
  count,
  day,
  flag,
  id,
  inEvent,
  instant,
  moment,
  named,
  of,
  perhaps,
  personal,
  prose,
  thisTimeOnly,
  whole,
} from "@/lib/kernel/tables/columns"
import { planTable, recordTable } from "@/lib/kernel/tables/table"
import { QUESTION_KINDS } from "./schema"

export const guestListTables = {
  Question: planTable({
    ...inEvent,
    label: prose(named),
    kind: choice(QUESTION_KINDS),
    heading: prose(),
    isAsked: code(z.boolean().default(true)),
    position: whole,
    servedAtId: perhaps("Meeting"),
  }),
  QuestionOption: planTable({ id, questionId: of("Question"), label: prose(named), places: count, position: whole }),
  QuestionAnswer: recordTable(
    {
      id,
      participationId: of("Participation"),
      questionId: of("Question"),
      optionId: cascading(perhaps("QuestionOption")),
      text: personal(),
      chosenAt: instant,
      isWaiting: flag,
      replacesId: perhaps("QuestionAnswer"),
    },
    { unique: [["participationId", "optionId"]] },
  ),
  AnswerOrigin: recordTable({
    id,
    participationId: of("Participation"),
    part: code(z.enum(ANSWER_PARTS).nullable().default(null)),
    questionId: cascading(perhaps("Question")),
    source: choice(ANSWER_SOURCES),
    givenAt: moment,
  }),
  DeskCheckIn: recordTable(
    { participationId: of("Participation"), day: day(calendarDay), at: instant },
    { key: ["participationId", "day"] },
  ),
  ReplyForm: planTable(
    {
      eventId: of("Event"),
      isOpen: thisTimeOnly(flag),
      lastDay: thisTimeOnly(day(z.union([calendarDay, z.literal("")]).default(""))),
      places: count,
      mostGuests: whole,
      guestsAtId: perhaps("Question"),
    },
    { key: ["eventId"] },
  ),
}
