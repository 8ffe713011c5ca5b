import { mayEditArea } from "@/lib/core/events/policy"
import { eventFor } from "@/lib/core/events/queries/access"
import { ownReplyInput } from "@/lib/core/guest-list/schema"
import { loadLinkAddress } from "@/lib/core/office/queries/link-address"
import type { Actor } from "@/lib/kernel/actor"
import { baseUrl } from "@/lib/platform/base-url"
import { db } from "@/lib/platform/db"
import { expiryBefore, findListed } from "./entries"
import { loadMailedAddress } from "./open"

type PendingEntry = Readonly<Record<"id" | "name" | "unit" | "email" | "phone", string>> & {
  readonly guests: number
  readonly isListed: boolean
}

/** `address`: null while it is off. `isByMail`: addresses are confirmed by mail. `pending`: the oldest of `pendingCount`. */
export type RegistrationOverview = {
  readonly address: string | null
  readonly needsApproval: boolean
  readonly privacyNote: string
  readonly isByMail: boolean
  readonly unconfirmed: number
  readonly pending: readonly PendingEntry[]
  readonly pendingCount: number
}

const SHOWN = 200

/** The link's settings and the entries that await approval. Null unless the actor may edit the event's people. */
export async function registrationFor(actor: Actor, eventId: string, now: Date): Promise<RegistrationOverview | null> {
  const access = await eventFor(actor, eventId)
  if (!access || !mayEditArea(actor, access.membership, "people")) return null
  const link = await db().registrationLink.findUnique({ where: { eventId } })
  const where = { eventId, state: "PENDING" }
  const rows = await db().registration.findMany({ where, orderBy: [{ createdAt: "asc" }, { id: "asc" }], take: SHOWN })
  const pending: PendingEntry[] = []
  for (const { id, name, unit, email, phone, reply } of rows) {
    const isListed = (await findListed(db(), eventId, { email, phone })) !== null
    pending.push({
      id,
      name,
      unit,
      email,
      phone,
      isListed,
      guests: ownReplyInput.safeParse(reply).data?.guests.length ?? 0,
    })
  }
  return {
    address: link?.isOn ? `${(await loadLinkAddress()) ?? baseUrl()}/r/${link.key}` : null,
    needsApproval: link?.needsApproval ?? false,
    privacyNote: link?.privacyNote ?? "",
    isByMail: (await loadMailedAddress(db())) !== null,
    unconfirmed: await db().registration.count({
      where: { eventId, state: "UNCONFIRMED", createdAt: { gt: expiryBefore(now) } },
    }),
    pending,
    pendingCount: await db().registration.count({ where }),
  }
}
