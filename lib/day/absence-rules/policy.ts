import { mayRunEvent } from "@/lib/core/events/policy"
import type { Membership } from "@/lib/core/events/schema"
import type { Actor } from "@/lib/kernel/actor"

/** Attendance and decisions belong to the event in which they arose. Only those who run that event read and change them. */
export const mayKeepRecords = (actor: Actor, membership: Membership): boolean => mayRunEvent(actor, membership)
