import { z } from "zod"
import { eventSettings } from "@/lib/core/events/schema"
import { absenceSettings } from "@/lib/core/events/schema/attendance"
import { SHARES } from "@/lib/core/events/schema/shares"
import type { Category } from "@/lib/core/people/schema"

/** 代表大会 of a term, 常委会, 主任会议, 专门委员会 or 工作委员会, the office's staff, any other list. */
export const BODY_KINDS = ["congress", "standing", "chairpersons", "committee", "staff", "list"] as const
export type BodyKind = (typeof BODY_KINDS)[number]

/** What every meeting of a body starts with. It is stored: only add to it, with defaults. */
export const bodySettings = z.object({
  /** The share of members that must be present, and the local rule that says so; "" = as the law says. */
  quorum: z.enum(["", ...SHARES]).default(""),
  quorumSource: z.string().trim().max(100).default(""),
  absences: absenceSettings.prefault({}),
  /** The letterhead: 发文机关 and 发文机关代字. "" = the office's own. */
  issuer: z.string().trim().max(40).default(""),
  series: z.string().trim().max(12).default(""),
  /** Whether a second person checks a meeting before its notice goes out; "office" = as the office has set it. */
  secondPerson: z.enum(["office", "yes", "no"]).default("office"),
  /** The account that checks; "" = nobody is named. */
  checkerId: z.string().max(64).default(""),
  /** The usual room; "" = none. */
  roomId: z.string().max(64).default(""),
  customs: eventSettings
    .pick({
      evenRule: true,
      twoPersonRule: true,
      strokeRule: true,
      strokeTie: true,
      arriveEarlyMinutes: true,
      contactName: true,
      contactPhone: true,
    })
    .prefault({}),
})
export type BodySettings = z.output<typeof bodySettings>

export type BodyHead = {
  id: string
  name: string
  kind: BodyKind
  term: string
  settings: BodySettings
  archived: boolean
  /** Only its keepers see it. */
  restricted: boolean
}

/** What a member is in a body. */
export type MemberPlace = { role: string; rank: number | null; category: Category; delegation: string }

/** A person of the directory with what tells namesakes apart. */
export type DirectoryPerson = { personId: string; name: string; unit: string; post: string }

/** One person's time in a body. Days are ISO days, both included; "" = since it began, null = still a member. */
export type BodyMemberRow = DirectoryPerson & MemberPlace & { id: string; fromDay: string; untilDay: string | null }
