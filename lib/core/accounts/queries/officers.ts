import { type Actor, OFFICERS, type Officer, type Role } from "@/lib/kernel/actor"
import { db, type Tx } from "@/lib/platform/db"
import { maySetSignInRules } from "../policy"

/** Whether three officers administer the office in place of administrators. */
export const isAdministrationDivided = async (tx: Tx = db()): Promise<boolean> =>
  (await tx.user.count({ where: { role: { in: [...OFFICERS] } } })) > 0

export type OfficerPageData = {
  /** Who holds which part; null while administrators do everything. */
  readonly holders: Readonly<Record<Officer, string>> | null
  readonly accounts: readonly { readonly id: string; readonly name: string; readonly role: Role }[]
}

/** Who administers the office, and who could. Null when the actor may not see it. */
export async function officerPageData(actor: Actor): Promise<OfficerPageData | null> {
  if (!maySetSignInRules(actor)) return null
  const users = await db().user.findMany({ where: { disabledAt: null }, orderBy: { displayName: "asc" } })
  const accounts = users.map(({ id, displayName: name, role }) => ({ id, name, role }))
  const holder = (officer: Officer): string => accounts.find(({ role }) => role === officer)?.id ?? ""
  const [SYSTEM_ADMINISTRATOR, SECURITY_ADMINISTRATOR, AUDITOR] = OFFICERS.map(holder) as [string, string, string]
  const divided = SYSTEM_ADMINISTRATOR + SECURITY_ADMINISTRATOR + AUDITOR !== ""
  return { holders: divided ? { SYSTEM_ADMINISTRATOR, SECURITY_ADMINISTRATOR, AUDITOR } : null, accounts }
}
