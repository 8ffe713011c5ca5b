import type { Noun } from "@/lib/core/contracts/noun"

export const names = {
  name: "names",
} satisfies Noun
