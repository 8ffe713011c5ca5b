export const ROLES = ["ADMINISTRATOR", "ORGANISER", "CLERK", "CHECKER", "DOOR"] as const
export type PlainRole = (typeof ROLES)[number]
/** 三员: who administers the office when no account may do all of it. Each sees neither events nor the others' part. */
export const OFFICERS = ["SYSTEM_ADMINISTRATOR", "SECURITY_ADMINISTRATOR", "AUDITOR"] as const
export type Officer = (typeof OFFICERS)[number]
export type Role = PlainRole | Officer

export const isOfficer = (role: Role): role is Officer => OFFICERS.some((officer) => officer === role)

/** Somebody signed in with an account. The role is read from the database at every request. */
export type UserActor = { readonly kind: "user"; readonly id: string; readonly name: string; readonly role: Role }

/** A delegate, signed in by a personal link: as themselves only. */
export type DelegateActor = {
  readonly kind: "delegate"
  readonly participationId: string
  readonly eventId: string
  readonly name: string
}

/** The program itself: start-up, imports from the command line, the outbox. */
export type SystemActor = { readonly kind: "system"; readonly name: string }

export type Actor = UserActor | DelegateActor | SystemActor

export const actorId = (actor: Actor): string =>
  actor.kind === "user" ? actor.id : actor.kind === "delegate" ? `link:${actor.participationId}` : "system"

/** Who does what the clock sets off. */
export const THE_PROGRAM: SystemActor = { kind: "system", name: "system" }
