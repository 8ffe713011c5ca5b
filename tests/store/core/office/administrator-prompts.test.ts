import { createElement, isValidElement, type ReactElement } from "react"
import { expect, it, onTestFinished, vi } from "vitest"
import { ClaimForm } from "@/app/(auth)/claim/claim-form"
import { BackupCopyReminder } from "@/app/(office)/backup-copy"
import TodayPage from "@/app/(office)/today/page"
import { clock } from "@/lib/platform/clock"
import { db } from "@/lib/platform/db"
import { messagesOf } from "@/lib/platform/messages"
import { freshDatabase } from "@/tests/support/database"
import { htmlIn } from "@/tests/support/html"
import { actAs } from "@/tests/support/releases/visitor"
import { makeUser } from "@/tests/support/users"

freshDatabase()

const elementsIn = (node: unknown): ReactElement[] =>
  [node]
    .flat(Number.POSITIVE_INFINITY)
    .filter(isValidElement)
    .flatMap((element) => [element, ...elementsIn(element.props.children)])

it("the claim form asks for the administrator's address, and does not insist", () => {
  const fields = htmlIn(createElement(ClaimForm, { token: "t" })).match(/<input[^>]*name="email"[^>]*>/g)
  expect(fields).toEqual([expect.stringContaining('type="email"')])
  expect(fields[0]).not.toContain('required=""')
})

it("Today reminds administrators, and nobody else, until a backup exists elsewhere", async () => {
  vi.stubEnv("HUIWU_KEY_FINGERPRINT", "0".repeat(32))
  onTestFinished(() => void vi.unstubAllEnvs())
  await makeUser("admin", "ADMINISTRATOR")
  await makeUser("organiser", "ORGANISER")
  await db().user.updateMany({ data: { mustChangePassword: false } })
  const reminds = async (loginName: string): Promise<boolean> => {
    await actAs(loginName)
    return elementsIn(await TodayPage({ searchParams: Promise.resolve({}) }))
      .filter(({ type }) => type === BackupCopyReminder)
      .some((reminder) => htmlIn(reminder).includes(messagesOf("zh-CN").office.backupCopy.title))
  }
  expect([await reminds("admin"), await reminds("organiser")]).toEqual([true, false])
  await db().backupCopy.create({ data: { way: "download", place: "", madeAt: clock.now() } })
  expect(await reminds("admin")).toBe(false)
})
