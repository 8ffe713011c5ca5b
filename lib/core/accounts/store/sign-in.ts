import { randomBytes } from "node:crypto"
import { writeAudit } from "@/lib/core/audit/store"
import type { Prisma, User } from "@/lib/generated/prisma/client"
import type { SystemActor } from "@/lib/kernel/actor"
import type { SignInAnswer, SignInForm } from "@/lib/platform/auth-handler"
import { db, transaction } from "@/lib/platform/db"
import { passwordMatches, wastePasswordCheck } from "@/lib/platform/password-hash"
import type { Visitor } from "@/lib/platform/visitor"
import { rememberDevice } from "../rules/known-device"
import { MAX_PASSWORD } from "../rules/passwords"
import { isRecorded, LIMITS } from "../rules/throttle"
import { normaliseLoginName } from "../schema"
import { type Attempt, count, countAttempt, deviceKey, forgive, takeBack } from "./attempts"
import { spendCode } from "./second-factor"
import { openSession } from "./sessions"

const DOOR: SystemActor = { kind: "system", name: "sign-in" }
/** Failures written down in a quarter of an hour before only round numbers are. */
const RECORDED = 300

/**
 * Opens a session for a name and password, and for a code where the account has a second factor. Null without a reason. Unknown and disabled accounts take the same time as a wrong
 * password, and wait like others after too many (rules/throttle.ts).
 */
export async function signIn({ loginName, password, code }: SignInForm, from: Visitor): Promise<SignInAnswer> {
  const checked = await checkPassword(loginName, password, from)
  if (!checked) return null
  const { user, attempt } = checked
  if (user.secondFactor) {
    if (code.trim() === "") {
      await takeBack(attempt)
      return "code_needed"
    }
    if (!(await spendCode(user, code))) {
      await recordFailure(user, "wrong_code", attempt)
      return "code_wrong"
    }
  }
  return await transaction(async (tx) => {
    // The account may have been disabled or reset while the password was checked.
    const rows = await tx.$queryRaw<unknown[]>`
      SELECT 1 FROM "User" WHERE id = ${user.id} AND "passwordHash" = ${user.passwordHash} AND "disabledAt" IS NULL FOR UPDATE`
    if (rows.length === 0) return null
    await forgive(tx, attempt)
    const actor = { kind: "user", id: user.id, name: user.displayName, role: user.role } as const
    const slips = attempt.failures - 1
    const after = slips > 0 ? { failedSignIns: slips } : null
    await writeAudit(tx, actor, { action: "account.sign_in", subject: subjectOf(user), after })
    const device = rememberDevice(from.device, user.loginName, deviceKey(), randomBytes(12).toString("base64url"))
    return { id: user.id, sessionId: await openSession(tx, user.id, from), device }
  })
}

/** The same check for a signed-in user who confirms with their password. Records no sign-in. */
export async function confirmPassword(loginName: string, password: string, from: Visitor): Promise<boolean> {
  const checked = await checkPassword(loginName, password, from)
  if (checked) await transaction((tx) => forgive(tx, checked.attempt))
  return checked !== null
}

type Checked = { readonly user: User; readonly attempt: Attempt }

async function checkPassword(typedName: string, password: string, from: Visitor): Promise<Checked | null> {
  const loginName = normaliseLoginName(typedName.slice(0, 100))
  if (password.length > MAX_PASSWORD * 5) return null
  const [attempt, user] = await Promise.all([
    countAttempt(loginName, from),
    db().user.findUnique({ where: { loginName } }),
  ])
  if (attempt.beyond) {
    await recordFailure(user, "too_many", attempt)
    return null
  }
  const right =
    user && !user.disabledAt ? await passwordMatches(password, user.passwordHash) : await wastePasswordCheck(password)
  if (user && right) return { user, attempt }
  await recordFailure(user, !user ? "unknown_name" : user.disabledAt ? "disabled" : "wrong_password", attempt)
  return null
}

// An unknown name may be a password typed into the wrong field, so it is not stored.
const subjectOf = (user: Pick<User, "id" | "loginName"> | null) =>
  user ? { kind: "account", id: user.id, title: user.loginName } : { kind: "account", id: "unknown", title: "" }

/** Leaves a trace of a failure, but not of each in a flood: then it is the number that tells. */
async function recordFailure(user: User | null, why: string, attempt: Attempt): Promise<void> {
  const { failures, until, beyond } = attempt
  if (!isRecorded(failures, beyond ? 0 : LIMITS.place)) return
  if (!isRecorded((await count("", "recorded", 0)).failures, RECORDED)) return
  const record = (action: string, after: Prisma.InputJsonObject) =>
    transaction((tx) => writeAudit(tx, DOOR, { action, subject: subjectOf(user), after }))
  await record("account.sign_in_failed", { why, failedSignIns: failures })
  if (!beyond && failures === LIMITS.place) await record("account.locked", { lockedUntil: until.toISOString() })
}
