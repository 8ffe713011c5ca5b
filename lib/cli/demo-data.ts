import { createHmac } from "node:crypto"
import { linkTokensFor } from "@/lib/core/accounts/store/links"
import { chooseSharing } from "@/lib/core/directory/store/sharing"
import type { Role, UserActor } from "@/lib/kernel/actor"
import { THE_PROGRAM } from "@/lib/kernel/actor"
import { db } from "@/lib/platform/db"
import { hashPassword } from "@/lib/platform/password-hash"
import { derivedKey } from "@/lib/platform/secret"
import { DEMO_ACCOUNTS, type DemoAccount } from "./demo/accounts"

export type DemoAccess = {
  readonly accounts: readonly { readonly loginName: string; readonly password: string; readonly role: string }[]
  /** Path of one delegate's page, "/p/…". */
  readonly delegateLink: string | null
}

/** A password that differs for every installation, without characters that are easily misread. */
export function demoPassword(loginName: string): string {
  const letters = "abcdefghjkmnpqrstuvwxyz23456789"
  const bytes = createHmac("sha256", derivedKey("demo-accounts")).update(loginName).digest()
  const text = [...bytes.subarray(0, 12)].map((byte) => letters[byte % letters.length]).join("")
  return `${text.slice(0, 4)}-${text.slice(4, 8)}-${text.slice(8)}`
}

export async function demoUser(account: DemoAccount): Promise<UserActor> {
  const { loginName, displayName, role } = account
  const known = await db().user.findUnique({ where: { loginName } })
  const row =
    known ??
    (await db().user.create({
      data: {
        loginName,
        displayName,
        role,
        mustChangePassword: false,
        passwordHash: await hashPassword(demoPassword(loginName)),
      },
    }))
  return { kind: "user", id: row.id, name: row.displayName, role: row.role }
}

/** One account for each role. Those that are missing are made. */
export async function demoUsers(): Promise<Map<Role, UserActor>> {
  const users = new Map<Role, UserActor>()
  // Like a new installation. One that has accounts already is asked.
  if ((await db().user.count()) === 0) await chooseSharing(THE_PROGRAM, { on: true, restricted: [] })
  for (const account of DEMO_ACCOUNTS) users.set(account.role, await demoUser(account))
  return users
}

/** Joins the accounts to their people on the session's list, and says how to sign in. */
export async function demoAccess(users: ReadonlyMap<Role, UserActor>, eventId: string): Promise<DemoAccess> {
  for (const { loginName, personName } of DEMO_ACCOUNTS) {
    if (!personName) continue
    const person = await db().participation.findFirst({
      where: { eventId, category: "STAFF", person: { name: personName } },
    })
    if (person)
      await db().user.updateMany({ where: { loginName, personId: null }, data: { personId: person.personId } })
  }
  return {
    accounts: DEMO_ACCOUNTS.map(({ loginName, words }) => ({
      loginName,
      password: demoPassword(loginName),
      role: words,
    })),
    delegateLink: await oneDelegate(eventId, users.get("ADMINISTRATOR")),
  }
}

/** A deputy whose delegation's debate was moved, because their page is a good example. */
async function oneDelegate(eventId: string, actor: UserActor | undefined): Promise<string | null> {
  const deputy = await db().participation.findFirst({
    where: { eventId, group: { shortName: "南坪" }, category: "DEPUTY", duty: "", presidiumDuty: "" },
    orderBy: { listNumber: "asc" },
  })
  if (!deputy || !actor) return null
  const links = await linkTokensFor(actor, eventId, [deputy.id])
  return links.ok ? (links.value[0]?.path ?? null) : null
}
