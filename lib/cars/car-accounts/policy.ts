import { type CarRoles, mayApproveCars, mayDispatch } from "@/lib/cars/cars/policy"
import type { Actor } from "@/lib/kernel/actor"

/** The dispatcher and the approver see and keep prices, allowances and the vehicles' accounts. The register is open to the whole office. */
export const mayKeepAccounts = (actor: Actor, roles: CarRoles): boolean =>
  mayDispatch(actor, roles) || mayApproveCars(actor, roles)
