import { createHmac } from "node:crypto"
import QRCode from "qrcode"
import { writeAudit } from "@/lib/core/audit/store"
import type { Actor, UserActor } from "@/lib/kernel/actor"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { db, inTransaction } from "@/lib/platform/db"
import { seal, unseal } from "@/lib/platform/sealed"
import { derivedKey } from "@/lib/platform/secret"
import { realTime } from "@/lib/platform/session-token"
import type { Visitor } from "@/lib/platform/visitor"
import { enrolment, plainRecoveryCode, stepOf } from "../rules/one-time-codes"
import { type AccountRefusal, changeAccount } from "./account-rows"
import { countAttempt, forgive } from "./attempts"
import { firstPassword } from "./first-password"

const LABEL = "second-factor"
const RECOVERY_CODES = 10

/** Whose second factor it is, in which session it is set up. */
export type Holder = { readonly id: string; readonly loginName: string; readonly sessionId: string }

/** The secret offered in this session: the same on every visit of the page, so that the picture may be loaded anew. */
const offered = ({ id, sessionId }: Holder): Buffer =>
  createHmac("sha256", derivedKey("second-factor-offer")).update(`${id}\n${sessionId}`).digest().subarray(0, 20)

export type Enrolment = { readonly picture: string; readonly secret: string }

/** What an authenticator app needs: the QR code as SVG, and the secret as text. */
export async function secondFactorOffer(holder: Holder, issuer: string): Promise<Enrolment> {
  const secret = offered(holder)
  const { address, key } = enrolment(secret, issuer, holder.loginName)
  const picture = await QRCode.toString(address, { type: "svg", margin: 1, errorCorrectionLevel: "M" })
  return { picture, secret: (key.match(/.{1,4}/g) ?? []).join(" ") }
}

const hashOf = (code: string): string =>
  createHmac("sha256", derivedKey("recovery-code")).update(plainRecoveryCode(code)).digest("base64url")

export type SecondFactorRefusal = { readonly code: "code_wrong" } | { readonly code: "second_factor_on" }

/** Turns the second factor on once the app shows the right code. Returns the recovery codes, which are stored as hashes only. */
export async function enableSecondFactor(
  actor: UserActor,
  holder: Holder,
  code: string,
): Promise<Outcome<{ recoveryCodes: string[] }, SecondFactorRefusal>> {
  const secret = offered(holder)
  const step = stepOf(code, secret, realTime())
  if (step === null) return refuse({ code: "code_wrong" })
  const recoveryCodes = Array.from({ length: RECOVERY_CODES }, firstPassword)
  return inTransaction(async (tx): Promise<Outcome<{ recoveryCodes: string[] }, SecondFactorRefusal>> => {
    const { count } = await tx.user.updateMany({
      where: { id: holder.id, secondFactor: null },
      data: {
        secondFactor: seal(secret.toString("base64"), LABEL),
        secondFactorStep: step,
        recoveryCodes: recoveryCodes.map(hashOf),
      },
    })
    if (count === 0) return refuse({ code: "second_factor_on" })
    await tx.session.deleteMany({ where: { userId: holder.id, id: { not: holder.sessionId } } })
    const subject = { kind: "account", id: holder.id, title: holder.loginName }
    await writeAudit(tx, actor, { action: "account.second_factor_on", subject })
    return accept({ recoveryCodes })
  })
}

type WithFactor = { readonly id: string; readonly secondFactor: string | null }

/** False when the second factor was stored under another secret: then neither its codes nor its recovery codes work. */
export const isReadableFactor = (secondFactor: string): boolean => unseal(secondFactor, LABEL) !== null

/** Checks a code of the app or a recovery code, and uses it up: neither works twice, also when tried twice at once. */
export async function spendCode(user: WithFactor, typed: string): Promise<boolean> {
  const secret = user.secondFactor && unseal(user.secondFactor, LABEL)
  const step = secret ? stepOf(typed, Buffer.from(secret, "base64"), realTime()) : null
  if (step !== null) {
    const where = { id: user.id, secondFactor: user.secondFactor, secondFactorStep: { lt: step } }
    return (await db().user.updateMany({ where, data: { secondFactorStep: step } })).count === 1
  }
  const hash = hashOf(typed)
  return (
    (await db().$executeRaw`
      UPDATE "User" SET "recoveryCodes" = array_remove("recoveryCodes", ${hash})
      WHERE id = ${user.id} AND ${hash} = ANY("recoveryCodes")`) === 1
  )
}

const OFF = { secondFactor: null, secondFactorStep: 0, recoveryCodes: [] }

/** Turns the user's own second factor off. Needs a code, so that an unattended computer is not enough. */
export async function disableSecondFactor(
  actor: UserActor,
  holder: Holder,
  code: string,
  from: Visitor,
): Promise<Outcome<null, SecondFactorRefusal>> {
  const attempt = await countAttempt(holder.loginName, from)
  const user = await db().user.findUniqueOrThrow({ where: { id: holder.id } })
  if (attempt.beyond || !(await spendCode(user, code))) return refuse({ code: "code_wrong" })
  return inTransaction(async (tx) => {
    await forgive(tx, attempt)
    await tx.user.update({ where: { id: holder.id }, data: OFF })
    const subject = { kind: "account", id: holder.id, title: holder.loginName }
    await writeAudit(tx, actor, { action: "account.second_factor_off", subject })
    return accept(null)
  })
}

/** For somebody who lost their phone and the recovery codes: signs in by password again, and everywhere anew. */
export const resetSecondFactor = (actor: Actor, userId: string): Promise<Outcome<{ userId: string }, AccountRefusal>> =>
  changeAccount<AccountRefusal>(actor, userId, async () =>
    accept({ action: "account.reset_second_factor", data: { ...OFF, sessions: { deleteMany: {} } } }),
  )
