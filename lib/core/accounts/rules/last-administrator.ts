import type { Role } from "@/lib/kernel/actor"

type Account = { readonly id: string; readonly role: Role; readonly disabled: boolean }

/** True when the change would leave no active administrator. Such a change is refused. */
export function leavesNoAdministrator(accounts: readonly Account[], changed: Account): boolean {
  const others = accounts.some((a) => a.id !== changed.id && a.role === "ADMINISTRATOR" && !a.disabled)
  return !others && (changed.role !== "ADMINISTRATOR" || changed.disabled)
}
