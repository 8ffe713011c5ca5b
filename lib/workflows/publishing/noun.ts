import type { Noun } from "@/lib/core/contracts/noun"

export const publishing = {
  name: "publishing",
} satisfies Noun
