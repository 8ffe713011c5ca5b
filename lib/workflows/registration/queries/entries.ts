import { subHours } from "date-fns"
import { linkTokenHash } from "@/lib/core/accounts/rules/link-token"
import { linkMay } from "@/lib/core/accounts/schema/link-rights"
import type { Newcomer } from "@/lib/core/guest-list/schema"
import type { Registration } from "@/lib/generated/prisma/client"
import type { Tx } from "@/lib/platform/db"
import { REGISTRATION_LIMITS } from "../schema"

/** An entry that was made before this and awaits no approval has expired. */
export const expiryBefore = (now: Date): Date => subHours(now, REGISTRATION_LIMITS.hoursToConfirm)

/** The entry whose confirmation mail has this token, unless it has expired. */
export async function findByToken(tx: Tx, eventId: string, token: string, now: Date): Promise<Registration | null> {
  if (!linkMay("confirmation", "confirmation", "write")) return null
  return await tx.registration.findFirst({
    where: {
      eventId,
      tokenHash: linkTokenHash(token),
      OR: [{ state: "PENDING" }, { createdAt: { gt: expiryBefore(now) } }],
    },
  })
}

/** The id of whoever is on the list with this email address, or without one with this phone number. Names are never compared. */
export async function findListed(
  tx: Tx,
  eventId: string,
  { email, phone }: Pick<Newcomer, "email" | "phone">,
): Promise<string | null> {
  const [found] = await tx.$queryRaw<{ id: string }[]>`
    SELECT place.id FROM "Participation" place JOIN "Person" person ON person.id = place."personId"
    WHERE place."eventId" = ${eventId} AND NOT place."tasksOnly" AND place."listedUntil" IS NULL
      AND CASE WHEN ${email} <> '' THEN lower(person.email) = lower(${email}) ELSE person.phone <> '' AND person.phone = ${phone} END
    ORDER BY place.id LIMIT 1`
  return found?.id ?? null
}
