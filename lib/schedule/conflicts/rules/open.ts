import { isOpenSession } from "@/lib/core/meetings/rules/open-session"
import type { MeetingPlan } from "@/lib/core/meetings/schema"
import type { ConflictPlan } from "../schema"

/** An open session needs no attendees, and moving it concerns everybody. */
export const isOpenIn = ({ settings }: ConflictPlan, meeting: MeetingPlan): boolean =>
  isOpenSession(meeting, { hasOpenSessions: settings?.hasOpenSessions ?? false })
