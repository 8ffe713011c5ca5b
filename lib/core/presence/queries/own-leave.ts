import { checkOwnApproval, isOneOf } from "@/lib/core/office/queries/own-approval"
import type { Actor } from "@/lib/kernel/actor"
import type { Tx } from "@/lib/platform/db"
import { mayDecidePresence } from "../policy"

type Absent = { readonly eventId: string; readonly personId: string; readonly person: { readonly name: string } }

/** Leave is self-approved when it names the absent person as its approver, or names no other and they enter it themselves. */
export const checkOwnLeave = async (tx: Tx, actor: Actor, { eventId, personId, person }: Absent, approvedBy: string) =>
  checkOwnApproval(tx, actor, {
    isOwn:
      approvedBy === person.name || (["", actor.name].includes(approvedBy) && (await isOneOf(tx, actor, [personId]))),
    mayApprove: (user, eventIds) => mayDecidePresence(user, eventIds.includes(eventId) ? { areas: [] } : null),
  })
