import { DEMO_TITLE } from "@/lib/cli/demo/load-session"
import { linkTokensFor } from "@/lib/core/accounts/store/links"
import { standingAddresses } from "@/lib/core/directory/store/standing-addresses"
import type { UserActor } from "@/lib/kernel/actor"
import { db } from "@/lib/platform/db"
import { loadDemo } from "@/tests/support/fixed-sample"
import { prepared } from "../prepared"

export type Stage = {
  readonly data: string
  readonly eventId: string
  /** Meetings of the event that have seats. */
  readonly seated: readonly string[]
  /** Pages of different delegates. */
  readonly links: readonly string[]
  /** The homes of the same delegates, by their standing addresses. */
  readonly homes: readonly string[]
  /** The administrator's session. */
  readonly cookie: { readonly name: string; readonly value: string }
}

/** A data directory with the sample session, and what `more` adds; its database is stopped. */
export async function stage(more?: (administrator: UserActor) => Promise<void>): Promise<Stage> {
  const { made, ...ready } = await prepared(async (administrator) => {
    await loadDemo()
    await more?.(administrator)
    const event = await db().event.findFirstOrThrow({ where: { title: DEMO_TITLE } })
    const plans = await db().seatingPlan.findMany({ where: { eventId: event.id } })
    const deputies = await db().participation.findMany({ where: { eventId: event.id, category: "DEPUTY" }, take: 100 })
    const ids = deputies.map(({ id }) => id)
    const links = await linkTokensFor(administrator, event.id, ids)
    const homes = await db().$transaction((tx) => standingAddresses(tx, ids, new Date()))
    if (!links.ok) throw new Error(links.refusal.code)
    return {
      eventId: event.id,
      seated: plans.map(({ meetingId }) => meetingId),
      links: links.value.map((link) => link.path),
      homes: [...homes.values()],
    }
  })
  return { ...ready, ...made }
}
