import type { Noun } from "@/lib/core/contracts/noun"

export const review = {
  name: "review",
} satisfies Noun
