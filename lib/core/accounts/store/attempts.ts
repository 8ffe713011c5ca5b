import { createHmac } from "node:crypto"
import { clock } from "@/lib/platform/clock"
import { db, type Tx } from "@/lib/platform/db"
import { derivedKey } from "@/lib/platform/secret"
import type { Visitor } from "@/lib/platform/visitor"
import { knownDevice } from "../rules/known-device"
import { type Counter, countersOf, type Level, LIMITS, networkOf, waitsUntil } from "../rules/throttle"

/** What an account's attempts are counted under. Unknown names are counted too, and may be a password in the wrong field. */
export const accountKey = (loginName: string): string =>
  createHmac("sha256", derivedKey("sign-in-attempts")).update(loginName).digest("base64url").slice(0, 22)

export const deviceKey = (): Buffer => derivedKey("known-device")

export type Attempt = {
  readonly counters: readonly Counter[]
  /** Attempts under the last counter, this one included. */
  readonly failures: number
  readonly until: Date
  /** The limit this attempt is beyond; its password is not looked at. */
  readonly beyond: Level | null
}

/** Counts an attempt before its password is checked, so that many at once cannot pass the limits. */
export async function countAttempt(loginName: string, from: Visitor): Promise<Attempt> {
  const device = knownDevice(from.device, loginName, deviceKey())
  const counters = countersOf(accountKey(loginName), networkOf(from.address), device)
  let own = { failures: 0, until: clock.now() }
  for (const counter of counters) {
    const counted = await count(counter.account, counter.place, LIMITS[counter.level])
    if (counted.failures > LIMITS[counter.level]) return { counters, ...counted, beyond: counter.level }
    if (counter.level === "place") own = counted
  }
  return { counters, ...own, beyond: null }
}

/** Adds one to a counter. It starts anew when its time is over; its time is prolonged once, when the limit is reached. */
export async function count(account: string, place: string, limit: number): Promise<{ failures: number; until: Date }> {
  const now = clock.now()
  const until = waitsUntil(now)
  const [row] = await db().$queryRaw<{ failures: number; until: Date }[]>`
    INSERT INTO "SignInAttempts" AS old (account, place, failures, until) VALUES (${account}, ${place}, 1, ${until}::timestamptz)
    ON CONFLICT (account, place) DO UPDATE SET
      failures = CASE WHEN old.until <= ${now}::timestamptz THEN 1 ELSE old.failures + 1 END,
      until = CASE WHEN old.until <= ${now}::timestamptz OR old.failures + 1 = ${limit} THEN excluded.until ELSE old.until END
    RETURNING failures, until`
  if (row?.failures === 1) await db().signInAttempts.deleteMany({ where: { until: { lte: now } } })
  return row ?? { failures: 1, until }
}

/** The password was right: the slips before it are forgotten, and the attempt was none for the counters of others. */
export async function forgive(tx: Tx, { counters }: Attempt): Promise<void> {
  for (const { level, account, place } of counters) {
    const where = { account, place }
    if (level === "place") await tx.signInAttempts.deleteMany({ where })
    else await tx.signInAttempts.updateMany({ where, data: { failures: { decrement: 1 } } })
  }
}

/** The attempt was no guess: it counts for nothing, but the slips before it stay. */
export async function takeBack({ counters }: Attempt): Promise<void> {
  for (const { account, place } of counters)
    await db().signInAttempts.updateMany({ where: { account, place }, data: { failures: { decrement: 1 } } })
}

/** Lets the account try again from everywhere. */
export const forgetAttempts = (tx: Tx, loginName: string) =>
  tx.signInAttempts.deleteMany({ where: { account: accountKey(loginName) } })
