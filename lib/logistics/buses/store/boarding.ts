import { writeAudit } from "@/lib/core/audit/store"
import { maySeeEvent } from "@/lib/core/events/policy"
import { inEventAs } from "@/lib/core/events/store/lock"
import { type DelegateActor, THE_PROGRAM } from "@/lib/kernel/actor"
import type { Received } from "@/lib/kernel/offline"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import type { BoardingDeed } from "../schema/inputs"

/**
 * Takes a leader's marks. Of two marks for one rider the later counts, in whatever order they arrive, so an entry that comes again
 * changes nothing. A rider who has changed buses meanwhile is still marked: they were on this one. Refuses not_bus_leader.
 */
export const markBoarding = (
  leader: DelegateActor,
  { nonce, at, deed }: Received<BoardingDeed>,
): Promise<Outcome<null>> =>
  inEventAs(THE_PROGRAM, leader.eventId, maySeeEvent, async (tx, event) => {
    const { runId, leg, mark, participationIds } = deed
    const bus = await tx.bus.findFirst({ where: { leaderId: leader.participationId, runs: { some: { id: runId } } } })
    if (!bus) return refuse({ code: "not_bus_leader" })
    const people = await tx.$executeRaw`
      INSERT INTO "Boarding" ("runId", leg, "participationId", mark, at, nonce)
      SELECT ${runId}, ${leg}, id, ${mark}, ${at}, ${nonce} FROM "Participation" WHERE "eventId" = ${event.id} AND id = ANY(${participationIds})
      ON CONFLICT ("runId", leg, "participationId") DO UPDATE SET mark = excluded.mark, at = excluded.at, nonce = excluded.nonce
      WHERE "Boarding".nonce <> excluded.nonce AND "Boarding".at <= excluded.at`
    const subject = { kind: "bus", id: bus.id, title: bus.name }
    if (people > 0)
      await writeAudit(tx, leader, { eventId: event.id, action: "bus.boarding", subject, after: { people } })
    return accept(null)
  })
