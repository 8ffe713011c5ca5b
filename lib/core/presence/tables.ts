import { z } from "zod"
import {
  account,
  choice,
  code,
  contact,
  count,
  flag,
  id,
  instant,
  moment,
  of,
  perhaps,
  personal,
  prose,
  someText,
} from "@/lib/kernel/tables/columns"
import { recordTable } from "@/lib/kernel/tables/table"
import { ANSWERS } from "./schema"

export const presenceTables = {
  Presence: recordTable(
    {
      id,
      participationId: of("Participation"),
      meetingId: perhaps("Meeting"),
      noticeId: perhaps("Notice"),
      from: moment,
      to: moment,
      answer: choice(ANSWERS),
      reason: personal(),
      substituteName: personal(),
      substitutePost: personal(),
      substitutePhone: contact(),
      substituteEmail: contact(),
      substituteDiet: personal(),
      substituteAccessNeeds: personal(),
      substituteId: perhaps("Participation"),
      seenVersion: count,
      saidAt: instant,
      saidById: code(),
      saidByName: personal(),
      endorsedBy: personal(),
      decision: code(z.enum(["PENDING", "APPROVED", "REFUSED"]).nullable()),
      decidedByName: personal(someText),
      enteredByName: account(),
      selfApproved: flag,
      decidedAt: moment,
      decisionNote: prose(),
      endedAt: moment,
    },
    { internal: "decidedById" },
  ),
}
