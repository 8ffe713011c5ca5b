import { z } from "zod"
import { calendarDay } from "@/lib/core/events/schema"
import { account, choice, contact, day, id, label, of, perhaps, prose } from "@/lib/kernel/tables/columns"
import { localTable } from "@/lib/kernel/tables/table"
import { DECISIONS, REQUEST_KINDS } from "./schema/kinds"

const office = { belongsTo: "office", keptForGood: true } as const
const assignmentId = of("SuggestionAssignment")
const anyDay = day(calendarDay.or(z.literal("")))
const rated = { text: prose(), ratingReason: prose(), ratedOn: anyDay, ratingBy: account() }

export const replyTables = {
  SuggestionReply: localTable(
    {
      id,
      assignmentId,
      unitName: label(),
      number: label(),
      signedBy: prose(),
      contact: contact(),
      answeredOn: anyDay,
      correctedOn: anyDay,
      dueOn: anyDay,
      ...rated,
    },
    { ...office, unique: [["assignmentId", "round"]], internal: "round replyClass attitude result revision" },
  ),
  ReplyPromise: localTable(
    { id, replyId: of("SuggestionReply"), text: prose(), promisedBy: anyDay, followUpId: perhaps("FollowUpItem") },
    { ...office, unique: [["replyId"], ["followUpId"]], internal: "carriedTo" },
  ),
  PromiseReport: localTable(
    { id, promiseId: of("ReplyPromise"), reportedOn: anyDay, ...rated },
    { ...office, unique: [["promiseId", "round"]], internal: "round isKept result revision" },
  ),
  HandlingRequest: localTable(
    {
      id,
      assignmentId,
      kind: choice(REQUEST_KINDS),
      reason: prose(),
      proposedUnit: label(),
      askedOn: anyDay,
      decision: choice(DECISIONS),
      remark: prose(),
      decidedBy: account(),
      decidedOn: anyDay,
    },
    office,
  ),
  KeySuggestion: localTable(
    { suggestionId: of("Suggestion"), leaderId: perhaps("Person") },
    {
      ...office,
      key: ["suggestionId"],
    },
  ),
}
