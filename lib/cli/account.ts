import type { SystemActor } from "@/lib/kernel/actor"
import type { Outcome } from "@/lib/kernel/outcome"
import { bilingual } from "@/lib/platform/operator-language"
import { onDatabase, visitDatabase } from "./database"
import { options, UsageError } from "./options"
import { hasSecret, sessionSecret } from "./secret"

export const OPERATOR: SystemActor = { kind: "system", name: "command line" }

/** What is done with the account, and the lines printed afterwards. */
type Deed = (userId: string, loginName: string) => Promise<Outcome<readonly string[]>>

const DEEDS = {
  unlock: async (userId, loginName) => {
    const { unlockAccount } = await import("@/lib/core/accounts/store/access")
    const done = await unlockAccount(OPERATOR, userId)
    return done.ok
      ? { ok: true, value: [bilingual(`账号“${loginName}”已解除锁定。`, `“${loginName}” is unlocked.`)] }
      : done
  },
  "reset-password": async (userId, loginName) => {
    const { resetPassword } = await import("@/lib/core/accounts/store/accounts")
    const done = await resetPassword(OPERATOR, userId)
    if (!done.ok) return done
    const words = [
      bilingual(
        `账号“${loginName}”的一次性密码如下，登录后须更改：`,
        `The one-time password of “${loginName}”, to be changed after signing in:`,
      ),
    ]
    return { ok: true, value: [...words, "", `  ${done.value.password}`, ""] }
  },
  sessions: async (userId, loginName) => {
    const { endSessions } = await import("@/lib/core/accounts/store/access")
    const done = await endSessions(OPERATOR, userId)
    return done.ok
      ? {
          ok: true,
          value: [bilingual(`账号“${loginName}”已在所有设备上退出登录。`, `“${loginName}” is signed out everywhere.`)],
        }
      : done
  },
  "reset-second-factor": async (userId, loginName) => {
    const { resetSecondFactor } = await import("@/lib/core/accounts/store/second-factor")
    const done = await resetSecondFactor(OPERATOR, userId)
    return done.ok
      ? {
          ok: true,
          value: [bilingual(`账号“${loginName}”可仅凭密码登录。`, `“${loginName}” signs in by password alone.`)],
        }
      : done
  },
  "one-administrator": async (userId, loginName) => {
    const { endDivision } = await import("@/lib/core/accounts/store/officers")
    const done = await endDivision(OPERATOR, userId)
    const words = [
      bilingual(
        `账号“${loginName}”现为管理员，三员分设已取消。`,
        `“${loginName}” is the administrator; nobody else is.`,
      ),
    ]
    return done.ok ? { ok: true, value: words } : done
  },
} satisfies Readonly<Record<string, Deed>>

/**
 * For whoever runs the server, when nobody can sign in to do it on the page: unlocks an account, gives it a one-time
 * password, ends its sessions, or resets its second factor. Written to the audit log. Returns 1 when there is no such account.
 */
export async function run(what: keyof typeof DEEDS, argv: string[]): Promise<number> {
  const { data, rest } = options(argv)
  const [typed, ...more] = rest
  if (!typed || more.length > 0)
    throw new UsageError(`请注明一个登录名：huiwu ${what} NAME`, `Give one login name: huiwu ${what} NAME`)
  return await runOnAccount(data, typed, DEEDS[what])
}

export async function runOnAccount(data: string, typed: string, deed: Deed): Promise<number> {
  if (hasSecret(data)) process.env.NEXTAUTH_SECRET = sessionSecret(data)
  const database = await visitDatabase(data)
  try {
    return await onDatabase(database.url, () => doTo(deed, typed))
  } finally {
    await database.stop()
  }
}

async function doTo(deed: Deed, typed: string): Promise<number> {
  const { db } = await import("@/lib/platform/db")
  const { normaliseLoginName } = await import("@/lib/core/accounts/schema")
  const loginName = normaliseLoginName(typed)
  const user = await db().user.findUnique({ where: { loginName }, select: { id: true } })
  const done = user && (await deed(user.id, loginName))
  if (done?.ok) {
    console.log(done.value.join("\n"))
    return 0
  }
  console.error(bilingual(`账号“${loginName}”不存在。`, `There is no account “${loginName}”.`))
  return 1
}
