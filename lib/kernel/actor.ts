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
  /** By the code on a slip, which others may see. Such a visitor gets no joining details. */
  readonly bySlip?: boolean
}

/** Whoever has opened a standing link: a person or a unit's contact, outside any event. */
export type LinkActor = { readonly kind: "standingLink"; readonly linkId: string; readonly name: string }

/** Somebody without an account, who has come by a link of either kind. */
export type LinkHolder = DelegateActor | LinkActor

/** The program itself: start-up, imports from the command line, the outbox. */
export type SystemActor = { readonly kind: "system"; readonly name: string }

export type Actor = UserActor | LinkHolder | SystemActor

export const isLinkHolder = (actor: Actor): actor is LinkHolder =>
  actor.kind === "delegate" || actor.kind === "standingLink"

/** The `actorId` of whoever holds this standing link, or the personal link of this participation. */
export const linkActorId = (id: string): string => `link:${id}`

export function actorId(actor: Actor): string {
  if (isLinkHolder(actor)) return linkActorId(actor.kind === "standingLink" ? actor.linkId : actor.participationId)
  return actor.kind === "user" ? actor.id : "system"
}

/** Who does what the clock sets off. */
export const THE_PROGRAM: SystemActor = { kind: "system", name: "system" }
