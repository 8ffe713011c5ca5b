import { meetingPlansOf } from "@/lib/core/meetings/queries/plan"
import type { Tx } from "@/lib/platform/db"
import type { Standing } from "../rules/answer"
import { awayFrom } from "../rules/at-meeting"
import { isHere, occasionsOfEvent } from "../rules/is-here"
import { partOf } from "../rules/scope"
import { presenceOf } from "./presence"

/**
 * The answers of those whose absences, or whose waiting requests, add up to the whole event, by participation id. Callers check
 * permissions.
 */
export async function impliedAnswers(tx: Tx, eventId: string): Promise<Map<string, Standing>> {
  const presence = await presenceOf(eventId, tx)
  const inParts = [...presence].filter(([, entries]) => entries.some(({ scope }) => partOf(scope)))
  if (inParts.length === 0) return new Map()
  const event = await tx.event.findUniqueOrThrow({
    where: { id: eventId },
    select: { startsOn: true, endsOn: true, zone: true },
  })
  const occasions = occasionsOfEvent(event, await meetingPlansOf(eventId, tx))
  return new Map(
    inParts.flatMap(([id]): [string, Standing][] => {
      const standings = occasions.map((occasion) => awayFrom(presence, id, occasion)?.standing)
      const first = standings.find(Boolean)
      const isWhole = !isHere(presence, id, occasions) || standings.every((standing) => standing === first)
      return first && isWhole ? [[id, first]] : []
    }),
  )
}
