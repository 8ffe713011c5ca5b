import { z } from "zod"
import { calendarDay } from "@/lib/core/events/schema"
import { keptColumns } from "@/lib/core/imports/schema/kept"
import { account, choice, contact, day, id, label, of, perhaps, personal, prose } from "@/lib/kernel/tables/columns"
import { localTable } from "@/lib/kernel/tables/table"
import { ITEM_KINDS, ITEM_STATES, SIGNER_ANSWERS, UNIT_PARTS } from "./schema/item"

/** Motions and suggestions are permanent records (国家档案局令第8号), so the rule for erasing people leaves their names. */
const office = { belongsTo: "office", keptForGood: true } as const
const suggestionId = of("Suggestion")
const anyDay = day(calendarDay.or(z.literal("")))

export const suggestionTables = {
  SuggestionDesk: localTable({ id }, { ...office, internal: "userIds settings" }),
  SuggestionIntake: localTable(
    { id, title: prose(), eventId: perhaps("Event"), bodyId: perhaps("Body") },
    { ...office, internal: "year kind motionDeadline closesAt signersNeeded countedFor createdAt" },
  ),
  Suggestion: localTable(
    {
      id,
      intakeId: of("SuggestionIntake"),
      kind: choice(ITEM_KINDS),
      state: choice(ITEM_STATES),
      number: label(),
      title: prose(),
      subject: label(),
      delegation: label(),
      contact: contact(),
      mergedIntoId: perhaps("Suggestion"),
      reason: prose(),
      enteredBy: account(),
      handedOverOn: anyDay,
      keptColumns: personal(keptColumns),
    },
    { ...office, internal: "wasMotion serial version isOpen proposal handedInAt terms titleTerms" },
  ),
  SuggestionText: localTable(
    { suggestionId, title: prose(), cause: prose(), grounds: prose(), plan: prose(), byName: prose() },
    { ...office, key: ["suggestionId", "version"], internal: "version at" },
  ),
  SuggestionSigner: localTable(
    {
      id,
      suggestionId,
      personId: perhaps("Person"),
      name: prose(),
      delegation: label(),
      answer: choice(SIGNER_ANSWERS),
    },
    {
      ...office,
      unique: [["suggestionId", "position"]],
      internal: "position signedVersion answeredAt onPaper",
    },
  ),
  SuggestionPlan: localTable({ id, suggestionId, unitId: of("Unit"), part: choice(UNIT_PARTS) }, office),
  SuggestionAssignment: localTable(
    {
      id,
      suggestionId,
      unitId: perhaps("Unit"),
      unitName: label(),
      part: choice(UNIT_PARTS),
      handedOn: anyDay,
      endedOn: anyDay,
      followUpId: perhaps("FollowUpItem"),
    },
    { ...office, unique: [["followUpId"]] },
  ),
}
