import type { Noun } from "@/lib/core/contracts/noun"

export const links = {
  name: "links",
} satisfies Noun
