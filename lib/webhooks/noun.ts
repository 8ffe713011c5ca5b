import type { Noun } from "@/lib/nouns/schema"

export const webhooks = {
  name: "webhooks",
} satisfies Noun
