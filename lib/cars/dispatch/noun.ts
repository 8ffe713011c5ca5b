import type { Noun } from "@/lib/core/contracts/noun"

export const dispatch = {
  name: "dispatch",
} satisfies Noun
