import { AWAY, DAYS, DETAILS, GONE, LOSSES, OF_MEETING } from "@/lib/core/contracts/change-kinds"
import type { Noun } from "@/lib/core/contracts/noun"
import { suggestionTables } from "./tables"

export const suggestions = {
  name: "suggestions",
  tables: suggestionTables,
  changes: [
    {
      kinds: ["added", "removed", ...GONE],
      tables: "SuggestionSigner",
      followedBy: "lib/deputies/suggestions/queries/deputies.ts",
    },
    {
      kinds: [...AWAY, ...DETAILS, ...OF_MEETING, ...DAYS, ...LOSSES],
      notConcerned: "A signature is the deputy's own and passes to nobody, and an intake has its own deadline.",
    },
  ],
} satisfies Noun
