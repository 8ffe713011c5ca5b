import type { EventHead } from "@/lib/core/events/schema"
import type { Tx } from "@/lib/platform/db"
import { usualLetterhead } from "@/lib/session/letters/queries"
import type { NoticeSender } from "../rules/meeting-notice"

/** Who signs the notice of a small meeting, and whom to ask. Callers check permissions. */
export async function noticeSenderOf(tx: Tx, { id, settings }: EventHead): Promise<NoticeSender> {
  const { contactName, contactPhone, arriveEarlyMinutes } = settings
  return { issuer: (await usualLetterhead(tx, id)).issuer, contactName, contactPhone, arriveEarlyMinutes }
}
