import type { Cover, CoverageColumn, CoverageInput, Covered } from "@/lib/core/contracts/coverage"
import { wordsOf } from "@/lib/core/contracts/words"
import type { Participant } from "@/lib/core/people/schema"
import { wordsFor } from "@/lib/platform/messages"
import type { NoticeFacts } from "../checks"

const say = wordsOf("coverage")
type Facts = { readonly notices: NoticeFacts; readonly participants: readonly Participant[] }
const COVER = {
  unsent: "waiting",
  never: "hole",
  unanswered: "waiting",
  unseen: "waiting",
  told: "has",
  staff: "none",
} as const

function read({ event, locale }: CoverageInput, { notices, participants }: Facts): Covered {
  const states = new Map<string, keyof typeof COVER>()
  for (const { id, category } of participants)
    states.set(id, category === "STAFF" ? "staff" : notices.firstSentAt === null ? "unsent" : "told")
  for (const state of ["unseen", "unanswered", "never"] as const) for (const id of notices[state]) states.set(id, state)
  const stateOf = (id: string): keyof typeof COVER => states.get(id) ?? "staff"
  return {
    coverOf: (id): Cover => COVER[stateOf(id)],
    textOf: (id) => wordsFor(locale, "coverage")(`notice.${stateOf(id)}`),
    fillings: () => [{ key: "publish", words: say((t) => t("notice.publish")), href: `/events/${event.id}/publish` }],
  }
}

export const coverage: readonly CoverageColumn[] = [
  {
    key: "notice",
    order: 10,
    area: "notice",
    page: "notices",
    label: (locale) => wordsFor(locale, "coverage")("notice.label"),
    read,
  },
]
