import type { EventHead } from "@/lib/core/events/schema"
import type { UserActor } from "@/lib/kernel/actor"
import type { Locale } from "@/lib/kernel/locale"

export type SearchQuestion = {
  readonly actor: UserActor
  /** The event that is open, which the actor may see. */
  readonly event: EventHead | null
  readonly query: string
  readonly locale: Locale
  /** The few items whose name matches the query best, by characters or pinyin. */
  readonly best: <T>(items: readonly T[], nameOf: (item: T) => string, most?: number) => T[]
}

/** One result. `kind`: what sort of thing it is, such as "person". `key` tells it from others of its kind. */
export type SearchHit = { kind: string; key: string; text: string; aside: string; href: string }

export type NounSearch = {
  /** Results of a lower order stand first. Names are searched most and have 20. */
  readonly order: number
  readonly search: (question: SearchQuestion) => Promise<SearchHit[]>
}
