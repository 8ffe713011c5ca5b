import type { Noun } from "@/lib/nouns/schema"

export const carAccounts = {
  name: "car-accounts",
} satisfies Noun
