import type { EventState } from "@/lib/core/contracts/change"
import type { Cover, CoverageColumn, CoverageInput, Covered } from "@/lib/core/contracts/coverage"
import { wordsOf } from "@/lib/core/contracts/words"
import { SEATED_ROLES } from "@/lib/core/meetings/rules/needs-seat"
import { meetingsOnDay } from "@/lib/core/meetings/rules/on-day"
import { comingTo } from "@/lib/core/presence/rules/meeting-lists"
import { db } from "@/lib/platform/db"
import { wordsFor } from "@/lib/platform/messages"
import type { NoticeFacts } from "../checks"
import { reachedIn } from "./receipts"

const say = wordsOf("coverage")
type Facts = EventState & { readonly notices: NoticeFacts }
const COVER = {
  unsent: "waiting",
  never: "hole",
  unanswered: "waiting",
  unseen: "waiting",
  told: "has",
  staff: "none",
} as const

/** Staff need no notice, unless they attend, chair or speak. */
async function read({ event, locale, day, unannounced }: CoverageInput, facts: Facts): Promise<Covered> {
  const { notices, participants, presence } = facts
  const sent = await reachedIn(db(), event.id)
  const meetings = meetingsOnDay(facts.meetings, day)
  const peopleOf = (some: typeof meetings): Set<string> =>
    new Set(some.flatMap((meeting) => comingTo(meeting, participants, presence, SEATED_ROLES)))
  const seated = peopleOf(meetings)
  const behind = peopleOf(meetings.filter(({ id }) => unannounced.has(id)))
  const states = new Map<string, keyof typeof COVER>()
  for (const { id, category } of participants)
    states.set(
      id,
      category === "STAFF" && !seated.has(id) ? "staff" : sent.has(id) && !behind.has(id) ? "told" : "unsent",
    )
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
