import type { MeetingPlan } from "../schema"

/** How an event begins: its registration (报到), and the session that opens it (开幕). */
export type EventStart<Session> = { readonly registrations: readonly Session[]; readonly opening: Session | undefined }

/**
 * The start as it is stored. `scheduled`: the sessions that take place, earliest first. The opening is the first that is marked, or the
 * only session. A registration counts unless it begins after the opening, or without one after any other session.
 */
export function findEventStart<Session extends Pick<MeetingPlan, "kind" | "opensEvent"> & { readonly from: number }>(
  scheduled: readonly Session[],
): EventStart<Session> {
  const sessions = scheduled.filter(({ kind }) => kind !== "REGISTRATION")
  const opening = sessions.find(({ opensEvent }) => opensEvent || sessions.length === 1)
  const latest = (opening ?? sessions[0])?.from ?? Number.POSITIVE_INFINITY
  return { registrations: scheduled.filter(({ kind, from }) => kind === "REGISTRATION" && from <= latest), opening }
}
