import type { Participant } from "@/lib/core/people/schema"
import type { Locale } from "@/lib/kernel/locale"
import { wordsFor } from "@/lib/platform/messages"

/** Words a person's delegation, or else their category: those who are lodged together. */
export function groupNamer(locale: Locale): (person: Pick<Participant, "groupName" | "category">) => string {
  const t = wordsFor(locale, "people")
  return ({ groupName, category }) => groupName || t(`category.${category}`)
}
