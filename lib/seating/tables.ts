import { z } from "zod"
import { keptColumns } from "@/lib/core/imports/schema/kept"
import { hallDescription } from "@/lib/core/venues/schema"
import {
  account,
  anyRecord,
  asStored,
  author,
  code,
  flag,
  frozen,
  id,
  inEvent,
  instant,
  label,
  leftOut,
  moment,
  named,
  of,
  perhaps,
  personal,
  prose,
  someText,
  unmoved,
  whole,
} from "@/lib/kernel/tables/columns"
import { planTable, recordTable } from "@/lib/kernel/tables/table"
import { planState, seatingSettings } from "./schema"
import { constraints } from "./schema/constraint"
import { releaseFormat } from "./schema/release-format"

export const seatingTables = {
  SeatingPlan: planTable(
    {
      ...inEvent,
      meetingId: of("Meeting"),
      hallId: of("Hall"),
      layout: prose(hallDescription.nullable().default(null)),
      settings: asStored(prose(planState)),
      constraints: asStored(personal(constraints)),
      hallFromId: perhaps("SeatingPlan"),
      revision: whole,
      updatedAt: unmoved(instant),
    },
    {
      unique: [["meetingId"]],
      internal: "createdAt",
      nextTime: ({ settings }) => ({ settings: { ...planState.parse(settings), away: [] } }),
      anonymous: ({ settings }) => ({ settings: seatingSettings.parse(settings) }),
    },
  ),
  SeatAssignment: planTable(
    {
      id,
      planId: of("SeatingPlan"),
      seatId: code(named),
      participationId: of("Participation"),
      locked: flag,
      reason: personal(anyRecord.nullable()),
    },
    {
      unique: [
        ["planId", "participationId"],
        ["planId", "seatId"],
      ],
    },
  ),
  SeatingRelease: recordTable(
    {
      id,
      planId: of("SeatingPlan"),
      number: whole,
      status: code(z.literal("APPROVED")),
      planRevision: whole,
      note: prose(),
      ...author,
      submittedAt: instant,
      checkerName: account(someText),
      checkedAt: moment,
      approverName: account(someText),
      approvedAt: moment,
      snapshot: prose(frozen(releaseFormat)),
      returnReason: leftOut(prose()),
    },
    { unique: [["planId", "number"]], internal: "checkerId approverId", inFile: "status = 'APPROVED'" },
  ),
  SeatHistory: planTable(
    {
      id,
      personId: of("Person"),
      term: label(),
      session: whole,
      row: whole,
      rows: whole,
      groupName: label(),
      fromCentre: code(z.number()),
      sourcePlanId: code(),
      keptColumns: personal(keptColumns),
    },
    {
      belongsTo: "office",
      unique: [["personId", "term", "session"]],
      comesWith: ["personId"],
    },
  ),
  RostrumConfirmation: recordTable(
    { meetingId: of("Meeting"), participationId: of("Participation"), at: instant, byName: account() },
    {
      key: ["meetingId", "participationId"],
    },
  ),
}
