import type { Noun } from "@/lib/core/contracts/noun"

export const undo = {
  name: "undo",
} satisfies Noun
