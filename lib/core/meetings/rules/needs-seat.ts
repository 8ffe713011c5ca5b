import type { ScopeRole } from "../schema"

/** Roles that need a seat. Helpers, drivers and people on duty do not. */
export const SEATED_ROLES = ["ATTEND", "CHAIR", "SPEAK"] as const satisfies readonly ScopeRole[]

/** The people who need a seat, each once, for a meeting with people listed by role. */
export const seatedPeople = (meeting: Readonly<Record<"attend" | "chair" | "speak", readonly string[]>>): Set<string> =>
  new Set([...meeting.attend, ...meeting.chair, ...meeting.speak])
