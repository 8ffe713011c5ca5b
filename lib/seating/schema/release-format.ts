import { z } from "zod"
import { frozenEventV1 } from "@/lib/core/events/schema/frozen"
import { kindSinceV2 } from "@/lib/core/meetings/schema/frozen"
import { frozenGroupV1, frozenPersonV1 } from "@/lib/core/people/schema/frozen"
import { frozenAwayV1 } from "@/lib/core/presence/schema/frozen"
import { frozenHallV1, frozenHallV2, frozenRoomV1, frozenSeatV1 } from "@/lib/core/venues/schema/frozen"
import { frozenFormat } from "@/lib/kernel/frozen"

const participationIds = z.array(z.string()).readonly()

const releaseV1 = z.object({
  format: z.literal(1),
  event: frozenEventV1,
  meeting: z.object({
    id: z.string(),
    code: z.string(),
    title: z.string(),
    kind: z.string(),
    /** ISO instants (UTC); null = not scheduled yet. */
    startsAt: z.string().nullable(),
    endsAt: z.string().nullable(),
    attend: participationIds,
    chair: participationIds,
    speak: participationIds,
  }),
  groups: z.array(frozenGroupV1).readonly(),
  room: frozenRoomV1.nullable(),
  hall: frozenHallV1,
  people: z.array(frozenPersonV1).readonly(),
  seats: z.array(frozenSeatV1.extend({ participationId: z.string() })).readonly(),
})

/**
 * Since version 2 the kind of the meeting is an identifier or free text: lib/core/meetings/schema/kinds.ts. `away`: who of its
 * people does not come; undefined when all do. `companions`: seats kept for companions; undefined for none.
 */
const releaseV2 = releaseV1.extend({
  format: z.literal(2),
  hall: frozenHallV2,
  meeting: releaseV1.shape.meeting.extend({ away: z.array(frozenAwayV1).readonly().optional() }),
  companions: z.array(z.string()).readonly().optional(),
})

/** SeatingRelease.snapshot. */
export const releaseFormat = frozenFormat(releaseV1).next(releaseV2, (release) => ({
  ...release,
  format: 2 as const,
  meeting: kindSinceV2(release.meeting),
}))
