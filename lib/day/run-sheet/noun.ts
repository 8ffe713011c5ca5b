import { AWAY, DAYS, GONE, OF_FLEET, OF_MEETING, PLACED } from "@/lib/core/contracts/change-kinds"
import type { Noun } from "@/lib/core/contracts/noun"
import { recorderChecks, runSheetChecks } from "./checks"
import { runSheetFacts } from "./facts"
import { runSheetTables } from "./tables"

export const runSheet = {
  name: "run-sheet",
  tables: runSheetTables,
  checks: [runSheetChecks, recorderChecks],
  facts: runSheetFacts,
  checkOrder: 110,
  mendPages: { runSheet: { path: ({ meetingId }) => `run-sheets/${meetingId}`, area: "script" } },
  changes: [
    { kinds: AWAY, answeredBy: ["parts"] },
    { kinds: [...AWAY, "removed"], namedBy: ["step_person_away", "step_without_person", "post_unstaffed"] },
    { kinds: ["added", "reranked", "seatLost"], namedBy: ["script_behind_rostrum", "chair_not_on_rostrum"] },
    {
      kinds: ["renamed", ...PLACED, "roomLost"],
      tables: "RunSheet",
      namedBy: ["script_differs", "script_print_outdated"],
    },
    { kinds: ["lengthened", "agendaChanged"], namedBy: ["script_behind_agenda", "run_sheet_too_long"] },
    { kinds: ["cancelled"], followedBy: "lib/day/run-sheet/queries/sheets.ts" },
    { kinds: GONE, namedBy: ["out_of_office_on_list", "dead_on_list"] },
    {
      kinds: OF_MEETING,
      tables: "RunMark",
      notConcerned: "It records when a step was called, which no later change alters.",
    },
    {
      kinds: ["regrouped", ...DAYS, ...OF_FLEET],
      notConcerned: "A run sheet is about one meeting, and names no delegation, day of the event or car of the fleet.",
    },
  ],
} satisfies Noun
