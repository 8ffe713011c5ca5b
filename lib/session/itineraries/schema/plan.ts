import { z } from "zod"
import { frozenEventV1 } from "@/lib/core/events/schema/frozen"
import { kindSinceV2 } from "@/lib/core/meetings/schema/frozen"
import { frozenJoinDetails } from "@/lib/core/meetings/schema/joining"
import { frozenGroupV1, frozenPersonV1 } from "@/lib/core/people/schema/frozen"
import { frozenAwayV1 } from "@/lib/core/presence/schema/frozen"
import {
  frozenDescriptionV2,
  frozenHallV1,
  frozenHallV2,
  frozenRoomV1,
  frozenSeatV1,
} from "@/lib/core/venues/schema/frozen"
import { frozenFormat } from "@/lib/kernel/frozen"

const participationIds = z.array(z.string()).readonly()

const meetingV1 = z.object({
  id: z.string(),
  parentId: z.string().nullable(),
  code: z.string(),
  title: z.string(),
  kind: z.string(),
  /** ISO instants (UTC); null for a heading. */
  startsAt: z.string().nullable(),
  endsAt: z.string().nullable(),
  roomId: z.string().nullable(),
  scopeText: z.string(),
  chairText: z.string(),
  note: z.string(),
  dress: z.string(),
  cancelled: z.boolean(),
  agenda: z.array(z.object({ title: z.string(), minutes: z.number().nullable(), speaker: z.string() })).readonly(),
  /** The id with which it was imported; undefined when there is none. */
  externalId: z.string().optional(),
  attend: participationIds,
  chair: participationIds,
  speak: participationIds,
  serve: participationIds,
})

/** Somebody who comes for some agenda items only. */
const callV2 = z.object({
  participationId: z.string(),
  agendaItems: z.array(z.number()),
  arrivalMinutes: z.number().optional(),
})

/**
 * How answers change a session's lists after publication. It is for whoever chooses one of `optionIds`. `signedUp`: those who attend
 * for no other reason. `named`: attendees who come whatever their days are.
 */
const liveV2 = z.object({
  optionIds: z.array(z.string()).readonly(),
  signedUp: participationIds,
  named: participationIds,
})

const planV1 = z.object({
  format: z.literal(1),
  event: frozenEventV1,
  groups: z.array(frozenGroupV1).readonly(),
  people: z.array(frozenPersonV1).readonly(),
  rooms: z.array(frozenRoomV1).readonly(),
  halls: z.array(frozenHallV1).readonly(),
  meetings: z.array(meetingV1).readonly(),
  seating: z
    .array(
      z.object({
        meetingId: z.string(),
        hallId: z.string(),
        seats: z.array(frozenSeatV1.extend({ participationId: z.string() })).readonly(),
      }),
    )
    .readonly(),
})

/**
 * Since version 2 the kind of a meeting is an identifier or free text: lib/core/meetings/schema/kinds.ts. `away`: who of its
 * people does not come; undefined when all do. `companions`: seats kept for companions; undefined for none.
 * `open`: everybody may come, and nobody is assigned to attend. `notOpenTo`: those whom it would be for, but who come on other days.
 */
const planV2 = planV1.extend({
  format: z.literal(2),
  halls: z.array(frozenHallV2).readonly(),
  meetings: z
    .array(
      meetingV1.extend({
        away: z.array(frozenAwayV1).readonly().optional(),
        open: z.boolean().optional(),
        notOpenTo: z.array(z.string()).readonly().optional(),
        calls: z.array(callV2).readonly().optional(),
        live: liveV2.optional(),
        /** `reporterIds` is left out where the names in `speaker` say the same. */
        agenda: z
          .array(meetingV1.shape.agenda.unwrap().element.extend({ reporterIds: participationIds.optional() }))
          .readonly(),
        description: z.string().optional(),
        track: z.string().optional(),
        ...frozenJoinDetails,
        otherRoomIds: z.array(z.string()).readonly().optional(),
        /** Those of `chair` who are billed as moderators. */
        moderate: participationIds.optional(),
      }),
    )
    .readonly(),
  seating: z
    .array(
      planV1.shape.seating.unwrap().element.extend({
        companions: z.array(z.string()).readonly().optional(),
        /** The session's own layout, which takes the place of the hall's description. */
        layout: frozenDescriptionV2.optional(),
      }),
    )
    .readonly(),
})

/**
 * PlanVersion.snapshot. SQL queries read these fields in stored plans of all versions, so they must not move:
 * people[].id, halls[].id and .description, seating[].meetingId, .hallId and .layout, and of meetings[] the id, title, cancelled,
 * the four lists of people and the joining details.
 */
export const planFormat = frozenFormat(planV1).next(planV2, (plan) => ({
  ...plan,
  format: 2 as const,
  meetings: plan.meetings.map(kindSinceV2),
}))
