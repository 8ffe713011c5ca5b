import type { Role } from "@/lib/kernel/actor"

/** An account that can be asked to check. `sees`: it sees the event already, as a member or as an administrator. */
export type CheckerChoice = { id: string; name: string; role: Role; isMember: boolean; sees: boolean }
