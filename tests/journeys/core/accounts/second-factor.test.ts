import { Secret, TOTP } from "otpauth"
import type { Page } from "playwright-core"
import { expect, test } from "vitest"
import { rows } from "@/tests/journeys/steps/database"
import { fillSignIn, fitsWidth, passwordOf, signedIn } from "@/tests/journeys/steps/sign-in"
import { axe } from "@/tests/support/axe"
import { expectPageConsole, openPage, PHONE, useBrowser } from "@/tests/support/browser"

useBrowser()

const ALPHABET = "ABCDEFGHIJKLMNOPQRSTUVWXYZ234567"

/** What the app shows for the key the page offers to type. */
async function appOf(page: Page): Promise<(steps: number) => string> {
  const text = ((await page.locator(".font-mono").first().textContent()) ?? "").replace(/\s/g, "")
  const bits = [...text].map((letter) => ALPHABET.indexOf(letter).toString(2).padStart(5, "0")).join("")
  const secret = Buffer.from((bits.match(/.{8}/g) ?? []).map((byte) => Number.parseInt(byte, 2)))
  return (steps) =>
    TOTP.generate({ secret: Secret.fromHex(secret.toString("hex")), timestamp: Date.now() + steps * 30_000 })
}

test("an administrator must set up codes when the office asks for them, and signs in with one", async () => {
  expectPageConsole(/401/)
  const admin = await signedIn("admin", "/admin/sign-in")
  await axe(admin)
  await admin.getByLabel("必须使用动态验证码的人员").selectOption({ label: "管理员" })
  await admin.getByRole("button", { name: "保存" }).click()
  await admin.waitForURL(/\/second-factor/)
  await admin.setViewportSize(PHONE)
  await fitsWidth(admin)
  await axe(admin)
  const shown = await appOf(admin)
  await admin.getByLabel("动态验证码").fill("000000")
  await admin.getByRole("button", { name: "启用" }).click()
  await admin.getByText(/验证码不正确/).waitFor()
  await admin.getByLabel("动态验证码").fill(shown(-1))
  await admin.getByRole("button", { name: "启用" }).click()
  await admin.getByText("恢复码仅显示一次").waitFor()
  expect(await admin.getByRole("listitem").count()).toBe(10)
  await admin.getByRole("link", { name: "已保存，继续" }).click()
  await admin.waitForURL(/\/today$/)

  const page = await openPage()
  await page.goto("/sign-in?next=/my-account")
  await fillSignIn(page, "admin", passwordOf("admin"))
  const code = page.getByLabel("动态验证码")
  await code.waitFor()
  await axe(page)
  await code.fill("000000")
  await code.press("Enter")
  await page.getByText(/验证码不正确/).waitFor()
  await code.fill(shown(0))
  await code.press("Enter")
  await page.waitForURL((url) => url.pathname === "/my-account")
  await axe(page)

  // The other device is signed out from here, and is nobody at once.
  await page.getByRole("button", { name: "退出其他设备" }).click()
  await page.getByText("其他设备已全部退出。").waitFor()
  await admin.goto("/events")
  await admin.waitForURL(/\/sign-in/)
  // What it said of where it came from is the connection's other end, not what a header claims.
  const [session] = await rows<{ address: string }>(`select address from "Session" where device like 'Chrome%'`)
  expect(session?.address).toMatch(/^(127\.0\.0\.1|::1)$/)
})

test("a copied cookie is worth nothing after signing out", async () => {
  const page = await signedIn("admin", "/sign-in")
  const cookies = await page.context().cookies()
  const copy = await openPage()
  await copy.context().addCookies(cookies)
  await page.request.post("/api/sign-out", { maxRedirects: 0 })
  await copy.goto("/events")
  await copy.waitForURL(/\/sign-in/)
})
