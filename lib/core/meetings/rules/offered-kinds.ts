import { ASSEMBLIES, type Assembly, usualEventType } from "@/lib/core/events/rules/assembly"
import { MEETING_KINDS, type MeetingKind } from "../schema/kinds"

const CONGRESS_ONLY: readonly MeetingKind[] = ["PREPARATORY", "PRESIDIUM", "DELEGATION", "STANDING_COMMITTEE"]

/** The kinds of meeting that forms offer. Outside an event, the organisation's usual type of event decides. */
export const offeredKinds = (assembly: Assembly = usualEventType()): MeetingKind[] =>
  MEETING_KINDS.filter((kind) => ASSEMBLIES[assembly].followsCongressRules || !CONGRESS_ONLY.includes(kind))
