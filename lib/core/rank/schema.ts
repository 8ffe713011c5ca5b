import { z } from "zod"
import { idInput } from "@/lib/core/events/schema"

/**
 * Why somebody is proposed as a leader, highest first: 主任; a 副主任 who is 常务 or in the Party group's secretariat; 副主任; 秘书长;
 * 办公室主任; any other member of the 主任会议. They are stored: only add to them.
 */
export const LEADER_TITLES = ["chair", "firstVice", "vice", "secretary", "officeHead", "member"] as const
export type LeaderTitle = (typeof LEADER_TITLES)[number]

export const MOST_LEADERS = 60

/** A person's time in the standing committee, the chairpersons' meeting or the staff. */
export type OfficeMembership = {
  readonly id: string
  readonly kind: string
  readonly role: string
  readonly rank: number | null
  readonly listNumber: number | null
  /** False once it has ended, or its body is archived. */
  readonly holds: boolean
}

/** Somebody who may be a leader, or was one when the order was confirmed. */
export type LeaderCandidate = {
  readonly personId: string
  readonly name: string
  readonly unit: string
  readonly post: string
  /** Dead or retired. */
  readonly isGone: boolean
  readonly memberships: readonly OfficeMembership[]
  /** Their rows in the confirmed order. */
  readonly stored: readonly { readonly position: number | null; readonly title: string }[]
}

/** `title` is null for somebody who was added by hand. */
export type Leader = { personId: string; name: string; post: string; title: LeaderTitle | null }

export type LeaderOrder = {
  /** "changed": it was confirmed, and leaders have come, gone or been promoted since. */
  state: "proposed" | "confirmed" | "changed"
  leaders: Leader[]
  /** Whom those changes concern. */
  changed: Leader[]
  /** Proposed, and left out on purpose. */
  leftOut: Leader[]
}

/** The order as one reader sees it. `shown` is sent back on confirming, so that nothing else is confirmed than was seen. */
export type ShownLeaderOrder = LeaderOrder & { isConfirmed: boolean; mayConfirm: boolean; shown: string }

export const confirmRankInput = z.object({ personIds: z.array(idInput).max(MOST_LEADERS), shown: z.string().max(40) })
export type ConfirmRankInput = z.output<typeof confirmRankInput>
