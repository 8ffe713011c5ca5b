import type { Actor } from "@/lib/kernel/actor"

/** Proposals and the differences between versions are for the office, not for door staff. */
export const mayReadVersions = (actor: Actor): boolean => !(actor.kind === "user" && actor.role === "DOOR")
