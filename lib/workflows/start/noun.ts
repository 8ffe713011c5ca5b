import type { Noun } from "@/lib/core/contracts/noun"

export const start = {
  name: "start",
} satisfies Noun
