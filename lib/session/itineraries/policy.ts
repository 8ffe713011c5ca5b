import { type Actor, isLinkHolder } from "@/lib/kernel/actor"

/** Proposals and the differences between versions are for the office, not for door staff. */
export const mayReadVersions = (actor: Actor): boolean =>
  !isLinkHolder(actor) && !(actor.kind === "user" && actor.role === "DOOR")
