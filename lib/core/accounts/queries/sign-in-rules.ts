import { db, type Tx } from "@/lib/platform/db"
import { type SignInRules, signInRules } from "../schema/sign-in-rules"

/** What the office asks of those who sign in, with defaults for whatever is missing or invalid. No secret. */
export async function signInRulesOf(tx: Tx = db()): Promise<SignInRules> {
  const row = await tx.officeSettings.findUnique({ where: { id: "sign-in" } })
  const stored = signInRules.safeParse(row?.settings ?? {})
  return stored.success ? stored.data : signInRules.parse({})
}
