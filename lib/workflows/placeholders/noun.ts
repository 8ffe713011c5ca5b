import type { Noun } from "@/lib/core/contracts/noun"

export const placeholders = {
  name: "placeholders",
} satisfies Noun
