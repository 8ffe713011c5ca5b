import { loadOwnBrandings } from "@/lib/core/branding/queries"
import type { routedPeople } from "@/lib/core/channels/queries"
import type { EventHead } from "@/lib/core/events/schema"
import type { MailedInvitation } from "@/lib/kernel/invitation"
import type { Tx } from "@/lib/platform/db"
import { senderAddress, senderName } from "@/lib/platform/mail"

type OpenChannels = Awaited<ReturnType<typeof routedPeople>>["open"]

/** The address of the account that wrote the event's first version, and that of the oldest administrator who has one. */
async function loadAccountAddresses(
  tx: Tx,
  eventId: string,
): Promise<Record<"author" | "administrator", string | null>> {
  const [row] = await tx.$queryRaw<Record<"author" | "administrator", string | null>[]>`
    WITH account AS (
      SELECT u.id, u.role, u."createdAt", coalesce(nullif(u.email, ''), nullif(p.email, '')) AS email
      FROM "User" u LEFT JOIN "Person" p ON p.id = u."personId" WHERE u."disabledAt" IS NULL)
    SELECT (SELECT email FROM account WHERE id = (
        SELECT "authorId" FROM "PlanVersion" WHERE "eventId" = ${eventId} ORDER BY number, "proposedAt" LIMIT 1)) AS author,
      (SELECT email FROM account WHERE role = 'ADMINISTRATOR' AND email IS NOT NULL ORDER BY "createdAt", id LIMIT 1) AS administrator`
  return row ?? { author: null, administrator: null }
}

/**
 * Who invites, as calendars show it, by the address of the attendee. Calendars send answers there even if none is asked for. So it is the
 * sender's address while a mailbox reads that, and otherwise one that a person reads.
 */
export async function loadOrganizer(
  tx: Tx,
  event: EventHead,
  open: OpenChannels,
): Promise<(attendeeEmail: string) => MailedInvitation["organizer"]> {
  const sign = open.get("mail")?.sign
  const { own, office, organisation } = await loadOwnBrandings(event, tx)
  const sender = { name: organisation || senderName(sign), email: senderAddress(sign) }
  if (open.has("mailbox")) return () => sender
  const { author, administrator } = await loadAccountAddresses(tx, event.id)
  const email = own.contactEmail || author || office.contactEmail || administrator || sender.email
  // A calendar does not take an invitation from its own owner.
  return (attendeeEmail) =>
    [sender.email, attendeeEmail].some((other) => other.toLowerCase() === email.toLowerCase())
      ? sender
      : { name: sender.name, email, sentBy: sender.email }
}
