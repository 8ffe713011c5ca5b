import { writeAudit } from "@/lib/core/audit/store"
import { type Actor, ROLES } from "@/lib/kernel/actor"
import type { Tx } from "@/lib/platform/db"
import { RUNS_EVENT } from "../policy"
import { AREAS } from "../schema"

/** Not "venues": that area lets a clerk change all rooms of the office. */
const OWN_AREAS = AREAS.filter((area) => area !== "venues")

/** Lets these accounts see a small meeting or a visit, and the clerks among them run it. Members stay as they are. The caller has checked the right. */
export async function admit(tx: Tx, actor: Actor, eventId: string, userIds: readonly string[]): Promise<void> {
  const users = await tx.user.findMany({
    where: { id: { in: [...userIds] }, disabledAt: null, role: { in: [...ROLES] }, memberships: { none: { eventId } } },
    select: { id: true, displayName: true, role: true },
  })
  for (const { id, displayName, role } of users) {
    const areas = role === "CLERK" ? OWN_AREAS : []
    await tx.eventMember.create({
      data: { eventId, userId: id, areas: role === "CLERK" ? [...areas, RUNS_EVENT] : [] },
    })
    const subject = { kind: "account", id, title: displayName }
    await writeAudit(tx, actor, { eventId, action: "event.member_add", subject, after: { areas } })
  }
}
