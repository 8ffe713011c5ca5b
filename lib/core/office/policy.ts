import type { Actor } from "@/lib/kernel/actor"

/** Only administrators may change the office's settings. */
export const mayEditOffice = (actor: Actor): boolean =>
  actor.kind === "system" ||
  (actor.kind === "user" && (actor.role === "ADMINISTRATOR" || actor.role === "SYSTEM_ADMINISTRATOR"))
