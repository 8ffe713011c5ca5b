import { type EventHead, isSmallMeeting } from "../schema"

/** Whose meeting it is, as far as words go: its people are 代表, 组成人员 or 参加人员. Messages select by it as `assembly`. */
export type Assembly = "congress" | "committee" | "meeting"

type Held = Pick<EventHead, "kind" | "settings">

/** Every body but a congress counts as a committee. A small meeting is never a session of the congress. */
export const assemblyOf = (event: Held): Assembly =>
  event.settings.attendance.body === "committee" ? "committee" : isSmallMeeting(event) ? "meeting" : "congress"

/** Only a congress has delegations, a presidium and deputies. */
export const isOfCongress = (event: Held): boolean => assemblyOf(event) === "congress"
