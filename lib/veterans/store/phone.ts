import type { OpenedLink } from "@/lib/core/directory/queries/standing-links"
import { workingDaysOf } from "@/lib/core/office/queries/settings"
import type { Actor } from "@/lib/kernel/actor"
import type { Received } from "@/lib/kernel/offline"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { dayOf } from "@/lib/kernel/zoned"
import { teamOfLink } from "../queries/own"
import { roundPageData } from "../queries/round"
import { wishDueDay } from "../rules/days"
import type { TeamDeed } from "../schema/round"
import { onRoll } from "./open"
import { writeResult } from "./stops"
import { writeWay } from "./ways"
import { writeWish } from "./wishes"

/**
 * Takes an entry of a team's phone, once. A visit counts although the office has given the stop to another team meanwhile, and a wish
 * although the round has been closed. Refusals: no_such_team, not_in_round, round_closed, and as `writeResult` and `writeWay`.
 */
export async function takeDeed(
  link: OpenedLink,
  teamId: string,
  { nonce, at, deed }: Received<TeamDeed>,
  now: Date,
): Promise<Outcome<null>> {
  // The holder has no account: `teamOfLink` decides what they may do, and the audit log has their name.
  const holder: Actor = { kind: "system", name: link.name }
  return onRoll<null>(holder, now, async (open) => {
    const team = await teamOfLink(link, teamId, open.tx)
    const pageData = team && (await roundPageData(open.tx, team.roundId, now))
    if (!team?.leaderId || !pageData) return refuse({ code: "no_such_team" })
    const { roundId, leaderId: ownerId } = team
    if ((await open.tx.roundEntry.createMany({ data: { nonce, roundId }, skipDuplicates: true })).count === 0)
      return accept(null)
    const { round, stops, veterans } = pageData.facts
    const veteran = veterans.find(({ personId }) => personId === deed.personId)
    if (!veteran || !stops.some(({ personId }) => personId === deed.personId)) return refuse({ code: "not_in_round" })
    if (deed.kind === "wish") {
      const dueDay = wishDueDay(open.today, await workingDaysOf(open.tx))
      return writeWish(open, veteran, { text: deed.text, ownerId, roundId, dueDay })
    }
    if (round.closed) return refuse({ code: "round_closed" })
    if (deed.kind === "way") return writeWay(open, pageData, deed, at)
    return writeResult(open, pageData, { ...deed, day: dayOf(at < now ? at : now, pageData.zone) })
  })
}
