import type { Noun } from "@/lib/core/contracts/noun"

export const terms = {
  name: "terms",
} satisfies Noun
