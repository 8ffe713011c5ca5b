import { writeAudit } from "@/lib/core/audit/store"
import { mayEditArea } from "@/lib/core/events/policy"
import { inEventAs } from "@/lib/core/events/store/lock"
import type { Actor } from "@/lib/kernel/actor"
import { accept, refuse } from "@/lib/kernel/outcome"

/** Notes that these people of a meeting were asked today, and come. Refuses nobody_ticked, no_such_person, and as `lockForDay`. */
export const confirmRostrum = (
  actor: Actor,
  { eventId, meetingId, participationIds }: { eventId: string; meetingId: string; participationIds: string[] },
  at: Date,
) =>
  inEventAs(
    actor,
    eventId,
    (who, membership) => mayEditArea(who, membership, "seating"),
    async (tx) => {
      if (participationIds.length === 0) return refuse({ code: "nobody_ticked" })
      const people = await tx.participation.findMany({
        where: { eventId, id: { in: participationIds }, seats: { some: { plan: { meetingId } } } },
        select: { id: true, person: { select: { name: true } } },
      })
      if (people.length < new Set(participationIds).size) return refuse({ code: "no_such_person" })
      await tx.rostrumConfirmation.deleteMany({ where: { meetingId, participationId: { in: participationIds } } })
      await tx.rostrumConfirmation.createMany({
        data: people.map(({ id }) => ({ meetingId, participationId: id, at, byName: actor.name })),
      })
      const { title } = await tx.meeting.findUniqueOrThrow({ where: { id: meetingId }, select: { title: true } })
      await writeAudit(tx, actor, {
        eventId,
        action: "seating.confirm_rostrum",
        subject: { kind: "meeting", id: meetingId, title },
        after: { names: people.map(({ person }) => person.name) },
      })
      return accept(null)
    },
  )
