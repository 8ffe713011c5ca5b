import { mkdtempSync, rmSync, writeFileSync } from "node:fs"
import { tmpdir } from "node:os"
import path from "node:path"
import { afterAll, expect, test } from "vitest"
import { main } from "@/lib/cli/main"
import { fitsWidth, passwordOf, signedIn } from "@/tests/journeys/steps/sign-in"
import { axe } from "@/tests/support/axe"
import { expectPageConsole, PHONE, useBrowser } from "@/tests/support/browser"
import { commandOf } from "@/tests/support/command"

useBrowser()

const PASSPHRASE = "fjord-83 quartz inkstone"
const folder = mkdtempSync(path.join(tmpdir(), "huiwu-downloaded-"))
afterAll(() => rmSync(folder, { recursive: true }))

test("an administrator downloads a backup by keyboard, and the command verifies it with its passphrase", async () => {
  expectPageConsole(/409/)
  const page = await signedIn("admin", "/admin/backup")
  await page.getByText(/备份不含系统密钥/).waitFor()
  const password = page.getByLabel("当前密码")
  await password.focus()
  for (const text of ["not my password", PASSPHRASE, PASSPHRASE]) {
    await page.keyboard.type(text)
    await page.keyboard.press("Tab")
  }
  await page.keyboard.press("Enter")
  await page.getByText(/当前密码不正确/).waitFor()
  await axe(page)

  await password.fill(passwordOf("admin"))
  const [download] = await Promise.all([page.waitForEvent("download"), password.press("Enter")])
  expect(download.suggestedFilename()).toMatch(/^huiwu-download-[\d-]+\.huiwu$/)
  await page.getByText(/备份已下载/).waitFor()
  await expect.poll(() => password.inputValue()).toBe("")
  await page.setViewportSize(PHONE)
  await fitsWidth(page)

  const key = path.join(folder, "passphrase.txt")
  writeFileSync(key, `${PASSPHRASE}\n`)
  const verified = await commandOf(main)("backup", "verify", await download.path(), "--key", key, "--data", folder)
  expect(verified).toMatchObject({ code: 0, out: expect.stringContaining("can be restored") })

  await page.goto("/admin/audit")
  await page.getByText(download.suggestedFilename()).first().waitFor()
})
