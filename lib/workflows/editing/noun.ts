import type { Noun } from "@/lib/core/contracts/noun"

export const editing = {
  name: "editing",
} satisfies Noun
