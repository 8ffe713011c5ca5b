import type { Noun } from "@/lib/core/contracts/noun"

export const commandBoard = {
  name: "command-board",
} satisfies Noun
