import { beforeEach, describe, expect, it, vi } from "vitest"
import { main } from "@/lib/cli/main"
import { accountsFor } from "@/lib/core/accounts/queries/accounts"
import { officerPageData } from "@/lib/core/accounts/queries/officers"
import { signInRules } from "@/lib/core/accounts/schema/sign-in-rules"
import { createAccount, resetPassword, updateAccount } from "@/lib/core/accounts/store/accounts"
import { setOfficers } from "@/lib/core/accounts/store/officers"
import { updateSignInRules } from "@/lib/core/accounts/store/sign-in-rules"
import { auditPage } from "@/lib/core/audit/queries/page"
import { auditFilter } from "@/lib/core/audit/schema"
import { eventsOf } from "@/lib/core/events/queries/list"
import { putMember } from "@/lib/core/events/store/members"
import type { Role, UserActor } from "@/lib/kernel/actor"
import { db } from "@/lib/platform/db"
import { emptyTables, freshDatabase } from "@/tests/support/database"
import { makeEvent, makeUser, PASSWORD, trySignIn } from "./office"

freshDatabase()

beforeEach(async () => {
  await emptyTables("User", "Event", "AuditEntry", "SignInAttempts")
})

async function office() {
  const [admin, other, li, wang] = await Promise.all([
    makeUser("admin", "ADMINISTRATOR"),
    makeUser("other", "ADMINISTRATOR"),
    makeUser("li", "ORGANISER"),
    makeUser("wang", "CLERK"),
  ])
  await makeEvent("活动", [{ userId: li.user.id }])
  const ask = { SYSTEM_ADMINISTRATOR: admin.user.id, SECURITY_ADMINISTRATOR: li.user.id, AUDITOR: wang.user.id }
  const as = (one: { actor: UserActor }, role: Role): UserActor => ({ ...one.actor, role })
  const three = {
    system: as(admin, "SYSTEM_ADMINISTRATOR"),
    security: as(li, "SECURITY_ADMINISTRATOR"),
    auditor: as(wang, "AUDITOR"),
  }
  return { admin, other, ask, ...three }
}

const roles = async () =>
  Object.fromEntries((await db().user.findMany()).map(({ loginName, role }) => [loginName, role]))

describe("three officers in place of administrators", () => {
  it("are three people, chosen by an administrator; the others become organisers and all sign in anew", async () => {
    const { admin, other, ask, security } = await office()
    expect(await setOfficers(security, ask)).toMatchObject({ refusal: { code: "not_allowed" } })
    const twice = { ...ask, AUDITOR: ask.SYSTEM_ADMINISTRATOR }
    expect(await setOfficers(admin.actor, twice)).toMatchObject({ refusal: { code: "officers_differ" } })
    const nobody = { ...ask, AUDITOR: "nobody" }
    expect(await setOfficers(admin.actor, nobody)).toMatchObject({ refusal: { code: "no_such_account" } })
    await trySignIn("other", PASSWORD)
    expect(await setOfficers(admin.actor, ask)).toMatchObject({ ok: true })
    expect(await roles()).toEqual({
      admin: "SYSTEM_ADMINISTRATOR",
      li: "SECURITY_ADMINISTRATOR",
      wang: "AUDITOR",
      other: "ORGANISER",
    })
    expect(await db().session.count()).toBe(0)
    expect(await setOfficers(other.actor, ask)).toMatchObject({ ok: false })
  })

  it("have a part each, and see no events", async () => {
    const { admin, ask, system, security, auditor } = await office()
    await setOfficers(admin.actor, ask)
    const rules = signInRules.parse({})
    const may = async (actor: UserActor) => [
      (await accountsFor(actor)) !== null,
      (await updateSignInRules(actor, rules)).ok,
      (await auditPage(actor, auditFilter.parse({}))) !== null,
      (await eventsOf(actor, false)).length > 0,
    ]
    expect(await may(system)).toEqual([true, false, false, false])
    expect(await may(security)).toEqual([false, true, false, false])
    expect(await may(auditor)).toEqual([false, false, true, false])
    const event = await db().event.findFirstOrThrow()
    const member = { eventId: event.id, userId: auditor.id, areas: [] }
    expect(await putMember({ kind: "system", name: "test" }, member)).toMatchObject({ ok: false })
  })

  it("cannot take over one another, and make no administrator", async () => {
    const { admin, ask, system, security, auditor } = await office()
    await setOfficers(admin.actor, ask)
    expect(await resetPassword(system, auditor.id)).toMatchObject({ refusal: { code: "not_allowed" } })
    const almighty = { loginName: "new", displayName: "新", role: "ADMINISTRATOR", personId: null } as const
    expect(await createAccount(system, almighty)).toMatchObject({ refusal: { code: "administration_divided" } })
    const promoted = { userId: security.id, displayName: "x", role: "ORGANISER", personId: null } as const
    expect(await updateAccount(system, promoted)).toMatchObject({ refusal: { code: "not_allowed" } })
    expect(await setOfficers(system, ask)).toMatchObject({ refusal: { code: "not_allowed" } })
  })

  it("hand a part over, and give way to one administrator on the command line only", async () => {
    const { admin, other, ask, security } = await office()
    await setOfficers(admin.actor, ask)
    expect(await setOfficers(security, { ...ask, AUDITOR: other.user.id })).toMatchObject({ ok: true })
    expect(await roles()).toMatchObject({ other: "AUDITOR", wang: "ORGANISER" })
    expect((await officerPageData(security))?.holders).toMatchObject({ AUDITOR: other.user.id })
    vi.spyOn(console, "log").mockImplementation(() => undefined)
    expect(await main(["one-administrator", "li"])).toBe(0)
    expect(await roles()).toEqual({ admin: "ORGANISER", li: "ADMINISTRATOR", wang: "ORGANISER", other: "ORGANISER" })
  })
})
