import type { Noun } from "@/lib/core/contracts/noun"

export const holidays = {
  name: "holidays",
} satisfies Noun
