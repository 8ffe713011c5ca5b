import { createHmac } from "node:crypto"
import type { EventHead } from "@/lib/core/events/schema"
import { dayAfter } from "@/lib/kernel/when/days"
import { instantOf } from "@/lib/kernel/zoned"

/** Minutes for which a pairing code can be used. */
const PAIRING_MINUTES = 30
/** Devices that were added before this instant can no longer be paired. */
export const pairableSince = (now: Date): Date => new Date(now.getTime() - PAIRING_MINUTES * 60_000)

/** Devices end at noon after the last day of their event, which leaves time to send what they hold. Milliseconds. */
export const deviceExpiry = ({ endsOn, zone }: Pick<EventHead, "endsOn" | "zone">): number =>
  instantOf(dayAfter(endsOn, 1), "12:00", zone)?.getTime() ?? 0

/** Milliseconds for which the code at a door stays the same. */
export const SELF_CODE_STEP = 30_000

/** The six digits that a device shows at an instant, for people who check in from their own page. */
export function selfCodeAt(key: Buffer, deviceId: string, meetingId: string, at: number): string {
  const hash = createHmac("sha256", key)
    .update(`${deviceId} ${meetingId} ${Math.floor(at / SELF_CODE_STEP)}`)
    .digest()
  return String(hash.readUInt32BE() % 1e6).padStart(6, "0")
}
