import type { Client } from "pg"
import { identityProvider } from "@/lib/platform/identity-provider"
import { isPasswordHash } from "@/lib/platform/password-hash"
import { bad, type Finding, fine, note } from "./finding"

type Account = { readonly passwordHash: string; readonly secondFactor: string | null; readonly isEnabled: boolean }

/** The accounts without a second factor, and those whose second factor was stored under this secret. */
export async function withUsableFactor<A extends Pick<Account, "secondFactor">>(
  accounts: readonly A[],
  secret: string,
): Promise<A[]> {
  const { isReadableFactor } = await import("@/lib/core/accounts/store/second-factor")
  const given = process.env.NEXTAUTH_SECRET
  process.env.NEXTAUTH_SECRET = secret
  try {
    return accounts.filter(({ secondFactor }) => secondFactor === null || isReadableFactor(secondFactor))
  } finally {
    if (given === undefined) delete process.env.NEXTAUTH_SECRET
    else process.env.NEXTAUTH_SECRET = given
  }
}

/** Whether there is an account with which somebody could sign in. `secret` is null where the doctor does not know it. */
export async function accounts(client: Client, secret: string | null): Promise<Finding> {
  const { rows } = await client.query<Account>(
    `SELECT "passwordHash", "secondFactor", "disabledAt" IS NULL AS "isEnabled" FROM "User"`,
  )
  if (rows.length === 0) return note("尚无账号", "no accounts yet: huiwu claim")
  const enabled = rows.filter(({ isEnabled }) => isEnabled)
  if (enabled.length === 0)
    return bad(
      "无人能够登录：全部账号均已停用，请恢复备份",
      "nobody can sign in: all accounts are disabled; restore a backup",
    )
  const counted = fine(`已启用的账号 ${enabled.length} 个`, `enabled accounts: ${enabled.length}`)
  // The identity provider asks for neither our password nor our second factor.
  if (identityProvider()) return counted
  const withPassword = enabled.filter(({ passwordHash }) => isPasswordHash(passwordHash))
  if (withPassword.length === 0)
    return bad(
      "无人能够登录：已启用的账号均无可用的密码，请执行 huiwu reset-password 登录名",
      "nobody can sign in: no enabled account has a usable password; run huiwu reset-password NAME",
    )
  const allHaveFactor = withPassword.every(({ secondFactor }) => secondFactor !== null)
  if (allHaveFactor && secret !== null && (await withUsableFactor(withPassword, secret)).length === 0)
    return bad(
      "无人能够登录：各账号的动态口令均无法用当前密钥读取，请放回原来的 secret，或执行 huiwu reset-second-factor 登录名",
      "nobody can sign in: this secret opens no account's second factor; put the earlier secret back, or run huiwu reset-second-factor NAME",
    )
  return counted
}
