import { AWAY, DAYS, DETAILS, GONE, LOSSES, OF_MEETING } from "@/lib/core/contracts/change-kinds"
import type { Noun } from "@/lib/core/contracts/noun"
import { deputyRecordTables } from "./tables"

export const deputyRecord = {
  name: "deputy-record",
  tables: deputyRecordTables,
  changes: [
    { kinds: GONE, followedBy: "lib/deputies/deputy-record/queries/deputies.ts" },
    {
      kinds: [...AWAY, "added", "removed", ...DETAILS, ...OF_MEETING, ...DAYS, ...LOSSES],
      tables: "DeputyEntry DeputyCorrection DeputyOmission",
      notConcerned: "They record what a deputy has done, which no later change alters.",
    },
  ],
} satisfies Noun
