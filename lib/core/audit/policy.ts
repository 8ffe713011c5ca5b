import type { Actor } from "@/lib/kernel/actor"

/** Only administrators may read the audit log; where their work is divided, only the auditor. */
export const mayReadAudit = (actor: Actor): boolean =>
  actor.kind === "system" || (actor.kind === "user" && (actor.role === "ADMINISTRATOR" || actor.role === "AUDITOR"))
