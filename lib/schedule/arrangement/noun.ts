import type { Noun } from "@/lib/core/contracts/noun"

export const arrangement = {
  name: "arrangement",
} satisfies Noun
