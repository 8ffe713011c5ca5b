import type { roundPage } from "@/lib/veterans/queries/pages"

/** What the parts of a round's page are given. */
export type ShownRound = { shown: NonNullable<Awaited<ReturnType<typeof roundPage>>> }
